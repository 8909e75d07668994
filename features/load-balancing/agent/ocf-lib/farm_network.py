"""Adapters, frames and sockets of this server."""
import select
import socket
import struct
import time
from pathlib import Path

ESTABLISHED, LISTENING = 1, 10
NETLINK_SOCK_DIAG, SOCK_DIAG_BY_FAMILY, REQUEST_DUMP = 4, 20, 0x301
SOL_PACKET, PACKET_ADD_MEMBERSHIP, PACKET_MR_UNICAST = 263, 1, 3
ARP, LOCAL_EXPERIMENT = 0x0806, 0x88B5
FLOOD_TEST_SECONDS = 8


def common_mac(ip: str) -> bytes:
    """No frame has it as its sender, so switches never learn it and send its frames to all ports."""
    return b"\x02\xbf" + socket.inet_aton(ip)


def has_carrier(adapter: str) -> bool:
    try:
        return Path(f"/sys/class/net/{adapter}/carrier").read_text() == "1\n"
    except OSError:
        return False


def announce(ip: str, adapter: str) -> None:
    """A gratuitous ARP, for neighbours that remember an earlier owner of the address."""
    address = socket.inet_aton(ip)
    request = struct.pack("!HHBBH", 1, 0x0800, 6, 4, 1) + common_mac(ip) + address + bytes(6) + address
    with socket.socket(socket.AF_PACKET, socket.SOCK_DGRAM) as link:
        link.sendto(request, (adapter, ARP, 0, 0, b"\xff" * 6))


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


def tcp_sockets(state: int) -> list[tuple[str, int]]:
    """Local addresses and ports, as `ss` reads them (sock_diag(7)). Cheap enough for ten calls a second."""
    return _dump(socket.AF_INET, state) + _dump(socket.AF_INET6, state)


def _dump(family: int, state: int) -> list[tuple[str, int]]:
    found: list[tuple[str, int]] = []
    with socket.socket(socket.AF_NETLINK, socket.SOCK_DGRAM, NETLINK_SOCK_DIAG) as kernel:
        kernel.send(struct.pack("=IHH8xBB2xI48x", 72, SOCK_DIAG_BY_FAMILY, REQUEST_DUMP, family, socket.IPPROTO_TCP, 1 << state))
        while True:
            data, at = kernel.recv(65536), 0
            while at < len(data):
                length, kind = struct.unpack_from("=IH", data, at)
                if kind != SOCK_DIAG_BY_FAMILY:
                    return found
                port, address = struct.unpack_from("!H2x4s" if family == socket.AF_INET else "!H2x16s", data, at + 20)
                found.append((socket.inet_ntop(family, address).removeprefix("::ffff:"), port))
                at += (length + 3) & ~3
