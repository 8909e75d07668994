"""The packet filter that lets a server answer only its shares."""
import ctypes
import re

from farm_agreement import SHARES_PER_RULE
from farm_network import common_mac
from farm_running import name_of
from farm_settings import Json, Settings, range_text
from understudy.commands import Failure

KEYS = {"none": "ip saddr . th sport", "single": "ip saddr", "network": "ip saddr & 255.255.255.0"}
PROTOCOLS = {"tcp": "tcp", "udp": "udp", "both": "{ tcp, udp }"}
CLIENT = "ip saddr . tcp sport . tcp dport"
FLOW = f"meta mark . {CLIENT}"
# nft 1.0.6 reads all elements whenever it lists the counter, which is every second.
MOST_FOREIGN = 4096


def removal(ip: str) -> str:
    """Adding a table first makes its deletion succeed if there is none."""
    return "".join(f"{verb} table {family} {name_of(ip)}\n"
                   for family in ("netdev", "arp", "ip") for verb in ("add", "delete"))


def hashing(index: int, rule: Json) -> str:
    # Through the mark, because nft 1.0.6 crashes when it lists a set whose type is a hash.
    return (f"meta l4proto {PROTOCOLS[rule['protocol']]} th dport {range_text(rule)} meta mark set "
            f"jhash {KEYS[rule['affinity']]} mod {SHARES_PER_RULE} seed 0x5eed offset {index * SHARES_PER_RULE} goto decide")


def ruleset(settings: Settings) -> str:
    """Replaces the farm's tables in one transaction. The new ones have no share."""
    ip, name, mac = settings.ip, name_of(settings.ip), common_mac(settings.ip).hex(":")
    rules = "\n".join(hashing(index, rule) for index, rule in enumerate(settings.rules))
    return f"""{removal(ip)}
table netdev {name} {{
  chain ingress {{
    type filter hook ingress device "{settings.own["adapter"]}" priority 0
    ether daddr {mac} meta pkttype set host
  }}
}}
table arp {name} {{
  chain output {{
    type filter hook output priority 0
    arp saddr ip {ip} arp saddr ether set {mac}
  }}
}}
table ip {name} {{
  set shares {{ type mark; }}
  set resets {{ type mark; }}
  set foreign {{ type mark . ipv4_addr . inet_service . inet_service; flags dynamic, timeout; timeout 5m; size {MOST_FOREIGN}; }}
  set orphans {{ type ipv4_addr . inet_service . inet_service; flags timeout; timeout 5m; }}
  set lease {{ type ipv4_addr; flags timeout; }}
  counter connections {{ }}
  chain unknown {{
    # No other server has this connection, so the kernel may answer with a reset.
    meta mark @resets meta mark set 0 accept
    # Remembers clients that have sent a request to another server, in case it crashes before it answers.
    tcp flags & (fin | rst | psh) == psh update @foreign {{ {FLOW} }}
    tcp flags & (fin | rst) != 0 delete @foreign {{ {FLOW} }}
    drop
  }}
  chain decide {{
    tcp flags & (fin | syn | rst | ack) != syn goto unknown
    meta mark != @shares drop
    meta l4proto != icmp ct state new counter name connections
    meta mark set 0 accept
  }}
  chain farm {{
    # A TCP connection stays with the server that knows it. UDP has no first packet, so it follows its share.
    meta l4proto tcp ct state established accept
    ct state related accept
    ip daddr != @lease drop
    {rules}
    icmp type echo-request meta mark set 0 goto decide
    drop
  }}
  chain prerouting {{
    type filter hook prerouting priority mangle - 10
    iifname != "lo" ip daddr {ip} goto farm
  }}
  chain input {{
    # The kernel sends no reset while it has a socket in TIME_WAIT from an earlier connection with the same ports.
    type filter hook input priority mangle - 10
    ip daddr {ip} ct state != established tcp flags & (syn | rst) == 0 {CLIENT} @orphans reject with tcp reset
  }}
  chain output {{
    # A service that has just ended refuses nobody: the client repeats its first packet, and the next owner answers.
    type filter hook output priority raw
    oifname != "lo" ip saddr {ip} tcp sport {settings.check["port"]:d} tcp flags & rst == rst tcp sequence 0 drop
    # A prompt to a waiting client must not make its connection a known one.
    ip saddr {ip} tcp sequence 0 tcp ackseq 0 tcp window 0 notrack
  }}
}}
"""


class Filter:
    """Uses libnftables, because the lease is renewed several times a second."""

    def __init__(self, ip: str) -> None:
        self._ip, self._table = ip, f"ip {name_of(ip)}"
        self._nft = ctypes.CDLL("libnftables.so.1")
        self._nft.nft_ctx_new.restype = ctypes.c_void_p
        self._nft.nft_ctx_get_output_buffer.restype = self._nft.nft_ctx_get_error_buffer.restype = ctypes.c_char_p
        self._context = ctypes.c_void_p(self._nft.nft_ctx_new(0))
        self._nft.nft_ctx_buffer_output(self._context)
        self._nft.nft_ctx_buffer_error(self._context)

    def run(self, commands: str) -> str:
        if self._nft.nft_run_cmd_from_buffer(self._context, commands.encode()) != 0:
            raise Failure(f"nftables: {self._nft.nft_ctx_get_error_buffer(self._context).decode()[:400]}")
        return self._nft.nft_ctx_get_output_buffer(self._context).decode()

    def set_shares(self, name: str, shares: int) -> None:
        self._fill(name, ", ".join(str(share) for share in range(shares.bit_length()) if shares >> share & 1))

    def set_lease(self, seconds: float) -> None:
        # The kernel rounds down to its tick, and a timeout of 0 never ends.
        self._fill("lease", f"{self._ip} timeout {int(seconds * 1000)}ms" if seconds > 0.02 else "")

    def connections(self) -> int:
        return int(re.findall(r"packets (\d+)", self.run(f"list counter {self._table} connections"))[0])

    def _fill(self, name: str, elements: str) -> None:
        self.run(f"flush set {self._table} {name}\n" + (elements and f"add element {self._table} {name} {{ {elements} }}"))
