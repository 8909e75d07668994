"""Recognises a running farm without starting a program. Every monitor loads this, so it imports next to nothing."""
import _socket
import os


def name_of(ip: str) -> str:
    """Of the farm's systemd unit, nftables tables and Corosync group."""
    return "understudy-farm-" + ip.replace(".", "-").replace(":", "-")


def folder_name_of(ip: str) -> str:
    return f"/run/understudy-farms/{name_of(ip)}"


def units(ip: str) -> list[str]:
    return [name_of(ip), *([f"{name_of(ip)}-haproxy"] if os.environ.get("OCF_RESKEY_mechanism") == "haproxy" else [])]


def is_own_address(ipv4: str) -> bool:
    """The kernel reaches a primary address of this server from that same address. No packet is sent."""
    probe = _socket.socket(_socket.AF_INET, _socket.SOCK_DGRAM)
    try:
        probe.connect((ipv4, 9))
        return probe.getsockname()[0] == ipv4
    except OSError:
        return False
    finally:
        probe.close()


def is_certainly_running() -> bool:
    """False: the full monitor decides. systemd keeps the link as long as the unit runs."""
    ip = os.environ.get("OCF_RESKEY_ip", "")
    return (os.path.exists(f"{folder_name_of(ip)}/settings.json")
            and all(os.path.lexists(f"/run/systemd/units/invocation:{unit}.service") for unit in units(ip))
            and (os.environ.get("OCF_RESKEY_mechanism") == "haproxy" or is_own_address(ip)))
