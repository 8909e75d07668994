"""Lists this node's TCP sockets, and resets the connections that another node has lost."""
import contextlib
import socket
import struct
from typing import NamedTuple

ESTABLISHED, LISTENING = (1,), (10,)
# Also connections that are being opened or closed.
UNFINISHED = (1, 3, 4, 5, 8, 9, 11)
ACK = 0x10
NETLINK_SOCK_DIAG, SOCK_DIAG_BY_FAMILY, REQUEST_DUMP = 4, 20, 0x301


class TcpSocket(NamedTuple):
    address: str
    port: int
    peer_address: str
    peer_port: int


class Flow(NamedTuple):
    """A client's connection to a virtual IP address."""
    client: str
    client_port: int
    port: int


def prompt_clients(ip: str, flows: list[Flow]) -> None:
    """A client answers a segment outside its window with an ACK (RFC 9293, 3.10.7.4), which then gets the reset."""
    with socket.socket(socket.AF_INET, socket.SOCK_RAW, socket.IPPROTO_TCP) as raw, contextlib.suppress(OSError):
        raw.bind((ip, 0))
        for client, client_port, port in flows:
            start = struct.pack("!HH8xBB2x", port, client_port, 5 << 4, ACK)
            summed = socket.inet_aton(ip) + socket.inet_aton(client) + struct.pack("!HH", socket.IPPROTO_TCP, 20) + start
            with contextlib.suppress(OSError):
                raw.sendto(start + struct.pack("!H2x", -int.from_bytes(summed, "big") % 0xFFFF), (client, 0))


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
