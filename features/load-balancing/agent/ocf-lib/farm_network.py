"""Adapters and frames of this server."""
import select
import socket
import struct
import time

SOL_PACKET, PACKET_ADD_MEMBERSHIP, PACKET_MR_UNICAST = 263, 1, 3
ARP, LOCAL_EXPERIMENT = 0x0806, 0x88B5
FLOOD_TEST_SECONDS = 8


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
