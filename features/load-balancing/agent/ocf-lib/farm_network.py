"""Adapters, frames and sockets of this server."""
import contextlib
import select
import socket
import struct
import time
from typing import NamedTuple

ESTABLISHED, LISTENING = (1,), (10,)
# Also connections that are being opened or closed.
UNFINISHED = (1, 3, 4, 5, 8, 9, 11)
ACK = 0x10
NETLINK_SOCK_DIAG, SOCK_DIAG_BY_FAMILY, REQUEST_DUMP = 4, 20, 0x301
SOL_PACKET, PACKET_ADD_MEMBERSHIP, PACKET_MR_UNICAST = 263, 1, 3
ARP, LOCAL_EXPERIMENT = 0x0806, 0x88B5
FLOOD_TEST_SECONDS = 8


class TcpSocket(NamedTuple):
    address: str
    port: int
    peer_address: str
    peer_port: int


class Flow(NamedTuple):
    """A client's connection to the farm's address."""
    client: str
    client_port: int
    port: int


def common_mac(ip: str) -> bytes:
    """No frame has it as its sender, so switches never learn it and send its frames to all ports."""
    return b"\x02\xbf" + socket.inet_aton(ip)


def has_carrier(adapter: str) -> bool:
    try:
        with open(f"/sys/class/net/{adapter}/carrier", "rb", buffering=0) as carrier:
            return carrier.read(1) == b"1"
    except OSError:
        return False


def announce(ip: str, adapter: str) -> None:
    """A gratuitous ARP, for neighbours that remember an earlier owner of the address."""
    address = socket.inet_aton(ip)
    request = struct.pack("!HHBBH", 1, 0x0800, 6, 4, 1) + common_mac(ip) + address + bytes(6) + address
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM) as link:
        link.sendto(request, (adapter, ARP, 0, 0, b"\xff" * 6))


def prompt_clients(ip: str, flows: list[Flow]) -> None:
    """A client answers a segment outside its window with an ACK (RFC 9293, 3.10.7.4), which then gets the reset."""
    with socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_TCP) as raw, contextlib.suppress(OSError):
        raw.bind((ip, 0))
        for client, client_port, port in flows:
            start = struct.pack("!HH8xBB2x", port, client_port, 5 << 4, ACK)
            summed = socket.inet_aton(ip) + socket.inet_aton(client) + struct.pack("!HH", socket.IPPROTO_TCP, 20) + start
            with contextlib.suppress(OSError):
                raw.sendto(start + struct.pack("!H2x", -int.from_bytes(summed, "big") % 0xFFFF), (client, 0))


def unheard_peers(ip: str, adapter: str, node: str, peers: list[str]) -> list[str]:
    """All servers send their name to the common MAC address at the same time. Returns those that were not heard here."""
    mac, missing = common_mac(ip), set(peers) - {node}
    if not has_carrier(adapter):
        return sorted(missing)
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM) as link:
        link.bind((adapter, LOCAL_EXPERIMENT))
        membership = struct.pack("iHH8s", socket.if_nametoindex(adapter), PACKET_MR_UNICAST, len(mac), mac)
        link.setsockopt(SOL_PACKET, PACKET_ADD_MEMBERSHIP, membership)
        deadline = time.monotonic() + FLOOD_TEST_SECONDS
        while time.monotonic() < deadline:
            while missing and time.monotonic() < deadline and select.select([link], [], [], 0)[0]:
                missing.discard(link.recv(256).rstrip(b"\0").removeprefix(mac).decode(errors="replace"))
            if not missing:
                deadline = min(deadline, time.monotonic() + 0.5)
            link.sendto(mac + node.encode(), (adapter, LOCAL_EXPERIMENT, 0, 0, mac))
            time.sleep(0.1)
    return sorted(missing)


def tcp_sockets(states: tuple[int, ...]) -> list[TcpSocket]:
    """As `ss` reads them (sock_diag(7))."""
    return _dump(socket.AF_INET, states) + _dump(socket.AF_INET6, states)


def is_listening(port: int) -> bool:
    """Cheap enough for ten calls a second."""
    return any(each.port == port for family in (socket.AF_INET, socket.AF_INET6) for each in _dump(family, LISTENING, port))


def _dump(family: int, states: tuple[int, ...], only_port: int = 0) -> list[TcpSocket]:
    mask = sum(1 << state for state in states)
    request = struct.pack("=IHH8xBB2xI", 72, SOCK_DIAG_BY_FAMILY, REQUEST_DUMP, family, socket.IPPROTO_TCP, mask)
    found: list[TcpSocket] = []
    with socket.socket(socket.AF_NETLINK, socket.SOCK_DGRAM, NETLINK_SOCK_DIAG) as kernel:
        kernel.send(request + struct.pack("!H46x", only_port))
        while True:
            data, at = kernel.recv(65536), 0
            while at < len(data):
                length, kind = struct.unpack_from("=IH", data, at)
                if kind != SOCK_DIAG_BY_FAMILY:
                    return found
                layout = "!HH4s12x4s" if family == socket.AF_INET else "!HH16s16s"
                port, peer_port, *addresses = struct.unpack_from(layout, data, at + 20)
                address, peer = (socket.inet_ntop(family, each).removeprefix("::ffff:") for each in addresses)
                found.append(TcpSocket(address, port, peer, peer_port))
                at += (length + 3) & ~3
