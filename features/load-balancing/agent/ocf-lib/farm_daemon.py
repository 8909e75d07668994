"""The process that runs on each server of a farm. It needs neither the console nor Understudy's agent."""
import json
import os
import signal
import socket
import threading
import time

from farm_haproxy import Proxy
from farm_health import Health
from farm_settings import folder_of, load_settings, replace_file
from farm_shares import Shares
from understudy.commands import Failure

REPORT_SECONDS = 1
# How long a stop waits for open connections.
STOP_SECONDS = 20
# How long a start waits until the farm answers. Pacemaker plans nothing new meanwhile.
START_SECONDS = 15


def notify_systemd() -> None:
    with socket.socket(socket.AF_UNIX, socket.SOCK_DGRAM) as systemd:
        systemd.sendto(b"READY=1\nWATCHDOG=1", os.environ["NOTIFY_SOCKET"])


def serve(ip: str) -> None:
    """Any error ends the process: its lease runs out, and systemd restarts it."""
    settings = load_settings(ip)
    balancer = Shares(settings) if settings.mechanism == "shares" else Proxy(settings)
    health = Health(settings)
    watchers = [health, balancer, balancer.resets] if isinstance(balancer, Shares) else [health]
    threads = [threading.Thread(target=watcher.watch, daemon=True) for watcher in watchers]
    for thread in threads:
        thread.start()
    stopped_at: list[float] = []
    if isinstance(balancer, Shares):
        signal.signal(signal.SIGTERM, lambda *_: stopped_at.append(time.monotonic()))
    reported_at, ready_by = 0.0, time.monotonic() + START_SECONDS
    while all(thread.is_alive() for thread in threads):
        answer = health.answer
        balancer.step("stopped" if stopped_at else answer.fault)
        if time.monotonic() - reported_at < REPORT_SECONDS:
            continue
        reported_at = time.monotonic()
        report = {**balancer.report(), "address": ip, "isDrained": settings.own["drained"], "detail": answer.detail,
                  "page": answer.page}
        replace_file(folder_of(ip) / "report.json", json.dumps(report))
        if reported_at >= ready_by or not (isinstance(balancer, Shares) and balancer.is_starting()):
            ready_by = 0.0
            notify_systemd()
        if stopped_at and reported_at - stopped_at[0] > (STOP_SECONDS if report["open"] else 0.5):
            return
        if (latest := load_settings(ip)) != settings:
            settings = health.settings = latest
            balancer.configure(settings)
    raise Failure("a check has ended unexpectedly")
