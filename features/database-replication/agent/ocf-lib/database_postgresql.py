"""PostgreSQL's streaming replication."""
from __future__ import annotations

import json
import re
import shutil
import sys
from contextlib import suppress
from pathlib import Path
from typing import Any, Callable

from database_decisions import Lineage, Stream
from database_host import (ACCOUNT, AGENT_ACCOUNT, HUNG_SECONDS, Json, NeedsCopy, NeedsLog, Overloaded, Record, is_blank,
                           is_running, last_change, live_pid, make_certificate, make_folder, number_of, read, relabel,
                           rewrite, rights_for, seconds_left, size_of, stamped, succeeds, wait_until, write)
from database_layouts import DEBIAN_INSTANCES, DEBIAN_LOGS, FAMILY, RPM_HOME, postgresql_layout
from database_postgresql_files import MAIN_FILES, OwnFiles
from database_postgresql_processes import end_processes, is_full, is_replay_asleep, processes_of
from database_postgresql_session import Session
from database_postgresql_units import unit_instances
from understudy.commands import Failure, run

LOG_FILES = "pg_wal/" + "[0-9A-F]" * 24
MARK = " # understudy"
PROMOTE = "pg_ctlcluster VERSION main promote" if FAMILY == "debian" else "SELECT pg_promote()"
RETIRED = f"This node has left its cluster. To write here, start PostgreSQL and run {PROMOTE}.\n"
REWIND_FUNCTIONS = ("pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text), "
                    "pg_read_binary_file(text, bigint, bigint, boolean)")
# A standby needs at least the values of the primary that wrote its WAL. With their names in pg_controldata.
LIMITS = {"max_connections": "max_connections", "max_worker_processes": "max_worker_processes",
          "max_wal_senders": "max_wal_senders", "max_prepared_transactions": "max_prepared_xacts",
          "max_locks_per_transaction": "max_locks_per_xact"}
# Defaults of the server, a database or a role must not reach the agent's sessions.
SESSION = ("-c search_path=pg_catalog -c statement_timeout=0 -c lock_timeout=0 -c idle_session_timeout=0 -c jit=off "
           "-c default_transaction_read_only=off -c default_transaction_isolation=read\\ committed -c client_encoding=UTF8")
FIXED = {"listen_addresses": "*", "wal_log_hints": "on", "hot_standby": "on", "wal_keep_size": "128MB",
         "hot_standby_feedback": "on", "synchronous_commit": "on", "wal_sender_timeout": "15s",
         "wal_receiver_timeout": "15s", "wal_retrieve_retry_interval": "1s"}
SEGMENTS = "from pg_ls_dir('pg_wal', true, false) name where name ~ '^[0-9A-F]{24}$'"
POSITION = "case when pg_is_in_recovery() then pg_last_wal_replay_lsn() else pg_current_wal_flush_lsn() end - '0/0'"
# A reader can hold the replay up for as long as max_standby_streaming_delay allows.
END_READERS = """select pg_terminate_backend(pid) from pg_stat_activity
  where backend_type = 'client backend' and pid <> pg_backend_pid() and exists(select from pg_stat_activity
    where backend_type = 'startup' and (wait_event_type in ('Lock', 'BufferPin') or wait_event ~ '^RecoveryConflict'))"""
# If the WAL receiver fails just as the promotion arrives, the replay first waits for its next attempt. A reload wakes it.
WAKE_REPLAY = """select pg_reload_conf() from pg_stat_activity
  where backend_type = 'startup' and wait_event = 'RecoveryRetrieveRetryInterval'"""
ASLEEP_SAMPLES = 50
TAIL_BYTES = 16384
ENDING_SECONDS = 2
# A line of Debian's file `environment`, in the syntax of postgresql.conf.
VARIABLE = re.compile(r"(?am)^[ \t]*(\w+)[ \t=]+(?:'((?:[^'\\\n\0]|''|\\[^\n\0])*)'|([\w.:/+-]+))")


def marks_of(history: str, timeline: int, position: int) -> dict[str, int]:
    """Two promotions can choose the same number, so a timeline is named with the position at which it began."""
    ends = [(int(number), (int(high, 16) << 32) + int(low, 16))
            for number, high, low in re.findall(r"(?m)^(\d+)\t(\w+)/(\w+)", history)]
    marks: dict[str, int] = {}
    began = 0
    for number, end in [*ends, (timeline, position)]:
        if began < position:
            marks[f"{number}@{began}"] = min(end, position)
        began = end
    return marks


def lacks_wal(segments: list[str], size: int, marks: dict[str, int], position: int) -> bool:
    """Whether a primary with these files and timelines cannot stream from `position`.

    It sends the end of a timeline from the next one's first file (`WalSndSegmentOpen`). With archiving, another promotion
    within that file renames it to `.partial`.
    """
    files = {(int(name[:8], 16), (int(name[8:16], 16) << 32) + int(name[16:], 16) * size) for name in segments}
    switches = [map(int, mark.split("@")) for mark in marks]
    needed = {(timeline, began - began % size) for timeline, began in switches if began > position and began % size}
    return position < min(start for _, start in files) or not needed <= files


def written_start(segment: Path) -> int | None:
    """None: the file waits for reuse. Its first page then has another address than its name (XLogPageHeaderData)."""
    start = (int(segment.name[8:16], 16) << 32) + int(segment.name[16:], 16) * segment.stat().st_size
    with segment.open("rb") as file:
        return start if int.from_bytes(file.read(16)[8:], sys.byteorder) == start else None


def home_of(tablespace: str) -> Path:
    """The folder that the administrator chose. A copy goes into a subfolder if that one is not empty."""
    return Path(re.sub(r"/copy-\d{8}-\d{6}$", "", tablespace))


def last_failure(log: Path, size: int = TAIL_BYTES) -> str:
    """In the last `size` bytes, with any log_line_prefix. Clients that come too early are refused with FATAL too."""
    text = run("tail", f"--bytes={size}", log, user="postgres", may_fail=True)
    return "".join(re.findall(r"(?:FATAL|PANIC):  (?!the database system is)(.*)", text)[-1:])


class PostgreSQL:
    MAX_COPIES = 16

    def __init__(self, settings: Json) -> None:
        self.settings = settings
        self.data = Path(settings["data"])
        self.instance: str = settings.get("instance", f"{settings['version']}/main")
        self.is_debian = "layout" not in settings
        self.layout = postgresql_layout(settings.get("layout", "debian"), settings["version"])
        self.files = OwnFiles(Path(settings.get("etc", DEBIAN_INSTANCES / self.instance)), self.data)
        # For the replication's files. They stay out of the data folder, and so out of copies and backups.
        self.own = self.files.etc if self.is_debian else RPM_HOME / "understudy"
        self.log = (DEBIAN_LOGS / f"postgresql-{self.instance.replace('/', '-')}.log" if self.is_debian
                    else RPM_HOME / f"{settings['units'][0]}-start.log")
        self.users = [AGENT_ACCOUNT, "postgres"] if "node" in settings else ["postgres"]
        self.session = Session(SESSION)
        # The size of the log before this action started the server. None: it has not, or has stopped it since.
        self.logged_at_launch: int | None = None

    @property
    def etc(self) -> Path:
        """Has the administrator's configuration files."""
        return self.files.folder

    @staticmethod
    def instances() -> list[str]:
        if FAMILY != "debian":
            return list(unit_instances())
        return sorted("/".join(file.parts[3:5]) for file in DEBIAN_INSTANCES.glob("*/*/postgresql.conf")
                      if (postgresql_layout("debian", file.parts[3]).programs / "postgres").exists())

    @staticmethod
    def find(instance: str) -> Json | None:
        version = instance.partition("/")[0]
        if float(version) < 15:
            return None
        if FAMILY != "debian":
            server = PostgreSQL(unit_instances()[instance])
            if is_blank(server.etc):
                return {**server.settings, "port": int(server.environment().get("PGPORT", 5432))}
            data = Path(server.configured("data_directory"))
            return {**server.settings, "data": str(server.data if data.resolve() == server.etc.resolve() else data),
                    "port": int(server.configured("port"))}
        server = PostgreSQL({"version": version, "instance": instance, "data": ""})
        # The unit `postgresql` starts the other instances too, and start.conf keeps it from starting this one.
        common = ["postgresql"] if len(PostgreSQL.instances()) == 1 else []
        return {**server.settings, "data": server.configured("data_directory"), "port": int(server.configured("port")),
                "units": [*common, f"postgresql@{instance.replace('/', '-')}"]}

    def tool(self, name: str, *arguments: object, **options: Any) -> str:
        program = self.layout.programs / name
        if name not in ("pg_ctl", "postgres"):
            return run(program, *arguments, user="postgres", env={"PGOPTIONS": SESSION}, **options)
        # postgres can write the file, so its variables get their names only after root's rights are dropped.
        # `env` expands the values itself, which keeps secrets off the command line.
        variables = self.environment()
        return run("env", "-S", " ".join(["-i", *(f"{key}=${{SERVER_{key}}}" for key in variables)]), program, *arguments,
                   user="postgres", env={f"SERVER_{key}": value for key, value in variables.items()}, **options)

    def environment(self) -> dict[str, str]:
        """As from pg_ctlcluster. Without a PATH, the shell of an archive command uses its default, with /usr/local/bin."""
        found = {"LANG": "C.UTF-8", "PG_OOM_ADJUST_FILE": "/proc/self/oom_score_adj"}
        if not self.is_debian:
            return {**found, **self.settings["environment"]}
        with suppress(OSError):
            for key, quoted, plain in VARIABLE.findall(read(self.etc / "environment")):
                found[key] = plain or re.sub(r"\\(.)|'(')", r"\1\2", quoted)
        return found

    def configured(self, name: str) -> str:
        return self.tool("postgres", "-D", self.etc, "-C", name)

    def listened(self) -> list[str]:
        """Call it before `install`."""
        return re.split(r"[, ]+", self.configured("listen_addresses"))

    def source(self, node: str) -> str:
        # With channel binding, the password proves the server's certificate.
        tls = " sslmode=require channel_binding=require" if self.settings.get("requiresTls") else ""
        return (f"host={self.settings['nodes'][node]} port={self.settings['port']} user={ACCOUNT} dbname=postgres "
                f"passfile={self.own}/understudy.pgpass connect_timeout=3 tcp_user_timeout=20000 keepalives_idle=10{tls}")

    def sql(self, text: str, node: str | None = None, timeout: float | None = 20, database: str = "postgres",
            retries: int = 5) -> str:
        def ask(*target: str) -> str:
            return self.tool("psql", "-XAtqw", "-vON_ERROR_STOP=1", "-vVERBOSITY=terse", *target, text=text, timeout=timeout)

        if node:
            return ask(self.source(node))
        if len(lock := self.lock_file()) < 5:
            raise Failure("PostgreSQL is not running")
        # The session may have the last free connection.
        self.session.close()
        name = re.sub(r"(['\\])", r"\\\1", database)
        place = ["-p", lock[3], "-h", lock[4], f"dbname='{name}'"]
        try:
            return ask("-U", self.users[0], *place)
        except Failure as failure:
            if len(self.users) == 1 or "connection to server on" not in str(failure):
                raise
        # Earlier releases made no account for the agent, and its rule can be overwritten.
        try:
            answer = ask("-U", self.users[1], *place)
        except Failure as failure:
            if "too many clients" in str(failure) or is_full(f"{lock[4]}/.s.PGSQL.{lock[3]}"):
                raise Overloaded(failure) from None
            # A client may have left between the refusal and the probe.
            if retries and "connection to server on" in str(failure) and self.is_ready():
                return self.sql(text, None, timeout, database, retries - 1)
            raise
        self.users.reverse()
        return answer

    def query(self, text: str, node: str | None = None, timeout: float = 20, database: str = "postgres") -> str:
        """A query of one column that may be repeated. If the session fails, psql tries the other login and names the cause."""
        if not node and len(lock := self.lock_file()) >= 5:
            with suppress(OSError):
                return self.session.ask((f"{lock[4]}/.s.PGSQL.{lock[3]}", self.users[0], database), text, timeout)
        return self.sql(text, node, timeout, database)

    def lock_file(self) -> list[str]:
        try:
            return read(self.data / "postmaster.pid").splitlines()
        except FileNotFoundError:
            return []

    def slot(self, node: str) -> str:
        return f"understudy_{number_of(self.settings, node)}"

    def configure(self, part: str, **values: object) -> None:
        file = self.own / f"conf.d/understudy-{part}.conf"
        text = "".join(f"{name} = '{value}'\n" for name, value in values.items())
        if not file.exists() or file.read_text() != text:
            write(file, text, "postgres")
            self.reload()

    def reload(self) -> None:
        if self.pid():
            self.tool("pg_ctl", "reload", "-D", self.data)

    def pid(self) -> int | None:
        """After a power cut, the number can belong to another instance. Some units start the server as postmaster."""
        pid = live_pid(self.data / "postmaster.pid", "bin/post")
        with suppress(OSError):
            return pid if pid and Path(f"/proc/{pid}/cwd").samefile(self.data) else None
        return None

    def has_data(self) -> bool:
        return (self.data / "global/pg_control").exists()

    def has_crashed(self) -> bool:
        """Whether the shutdown checkpoint is missing. That is also so while the server runs."""
        return "shut down" not in self.tool("pg_controldata", self.data, may_fail=True)

    def is_ready(self) -> bool:
        return bool(self.pid()) and "".join(self.lock_file()[7:]).strip() == "ready"

    def launch(self, *options: str) -> None:
        """Without hot_standby, pg_ctl would not even wait for the end of a crash recovery."""
        self.files.restore()
        # A restored backup can be older than the set-up.
        self.include_own()
        for folder in re.split(r", *", self.configured("unix_socket_directories")):
            # A restart of the node empties /run. Under any other name, postgres could get a folder that root trusts.
            if re.fullmatch(r"(/var)?/run/(pg|postgres)[\w-]*/?", folder) and not Path(folder).exists():
                make_folder(Path(folder), "postgres", "2775")
            # A crash or a full disk can leave it empty, and PostgreSQL then refuses to start.
            socket_lock = Path(folder, f".s.PGSQL.{self.settings['port']}.lock")
            with suppress(OSError), rights_for(socket_lock):
                if not socket_lock.stat().st_size:
                    socket_lock.unlink()
        if (lock := self.lock_file()) and lock[0].isdigit() and not self.pid():
            # Another process can have its number now. If the new server gets it, pg_ctl can believe the old "ready".
            # Only the number goes: the rest lets PostgreSQL find backends that are still running.
            with suppress(OSError):
                write(self.data / "postmaster.pid", "\n".join([str(2**22), *lock[1:], ""]), "postgres")
        elif not lock and not processes_of(self.data):
            # A power cut can leave it empty.
            (self.data / "postmaster.pid").unlink(missing_ok=True)
        logged = self.log.stat().st_size if self.log.exists() else 0
        self.logged_at_launch = None
        try:
            self.tool("pg_ctl", "start", "-D", self.data, "-t", min(HUNG_SECONDS, int(seconds_left())), "-l", self.log,
                      "-o", " ".join([f"--config_file={self.etc}/postgresql.conf", "--hot_standby=on", *options]),
                      timeout=None)
        except Failure as failure:
            self.await_start()
            if not self.is_ready():
                if self.pid():
                    raise Failure("PostgreSQL is still recovering: raise the start timeout of the resource") from None
                reason, log = self.failure_since(logged)
                raise Failure(f"PostgreSQL does not start: {reason or failure} ({log})") from None
        self.logged_at_launch = logged

    def failure_since(self, logged: int) -> tuple[str, Path]:
        """The last fatal error, and its file. The log had `logged` bytes before the start."""
        log = self.log
        # An early failure comes before the logging collector.
        if not (reason := last_failure(log, min(TAIL_BYTES, log.stat().st_size - logged))):
            log = self.current_log()
            reason = last_failure(log) if log != self.log else ""
        return reason, log

    def explain(self, failure: Exception) -> str:
        """The replay can end a server just after its start. Then a query fails, and only the log says why."""
        if self.logged_at_launch is not None and wait_until(lambda: not self.pid(), ENDING_SECONDS):
            with suppress(Failure, OSError):
                reason, log = self.failure_since(self.logged_at_launch)
                # A killed server logs no fatal error, so the last one may be unrelated.
                if reason:
                    return f"PostgreSQL ended after its start. Its last error: {reason} ({log}). {failure}"
        return str(failure)

    def current_log(self) -> Path:
        """The logging collector names its files. The plain one comes first."""
        with suppress(OSError, IndexError):
            return self.data / read(self.data / "current_logfiles").splitlines()[0].partition(" ")[2]
        return self.log

    def await_start(self) -> None:
        """A standby opens only after the end of an open transaction with more than 64 subtransactions."""
        asleep = 0

        def has_ended() -> bool:
            nonlocal asleep
            asleep = asleep + 1 if is_replay_asleep(self.data) else max(0, asleep - 5)
            if asleep > ASLEEP_SAMPLES:
                raise NeedsLog("PostgreSQL accepts no connections until it gets more WAL from the primary")
            return not self.pid() or self.is_ready()

        wait_until(has_ended, seconds_left())

    def end_transactions(self) -> None:
        """Crash recovery ends them. It writes WAL of its own, so only a former or a forced primary may run it."""
        self.stop()
        (self.data / "standby.signal").unlink()
        try:
            # Archiving would skip to the next segment, and the data would look newer than it is. A rewind needs the old WAL.
            self.tool("postgres", "--single", "-D", self.etc, "--archive_mode=off", "--wal_keep_size=1TB", "template1",
                      text="", timeout=None)
        finally:
            self.mark_standby()

    def launch_unreachable(self) -> None:
        rules = self.own / "understudy.hba"
        write(rules, "local all postgres peer\n", "postgres")
        self.users = ["postgres"]
        try:
            self.launch("--listen_addresses=", f"--hba_file={rules}", "--synchronous_commit=local")
        finally:
            rules.unlink()

    def start(self, _is_superseded: bool) -> None:
        self.start_standby(None)

    def recorded_limits(self) -> dict[str, int]:
        recorded = dict(re.findall(r"(?m)^(\w+) setting: +(\d+)$", self.tool("pg_controldata", self.data)))
        return {name: int(recorded[label]) for name, label in LIMITS.items()}

    def limits(self, node: str | None = None) -> dict[str, int]:
        return json.loads(self.sql("select json_object_agg(name, setting::int) from pg_settings "
                                   f"where name in {tuple(LIMITS)}", node))

    def mark_standby(self) -> None:
        """Whoever starts the server next gets it read-only."""
        write(self.data / "standby.signal", "", "postgres")

    def start_standby(self, primary: str | None) -> None:
        me = self.settings["node"]
        recorded = self.recorded_limits()
        self.configure("source", primary_slot_name=self.slot(me),
                       primary_conninfo=f"{self.source(primary)} application_name={self.slot(me)}" if primary else "")
        # If the reload at the next promotion fails, commits must not wait for the standbys of an earlier one.
        self.wait_for([])
        self.mark_standby()
        needed = recorded
        if primary:
            with suppress(Failure):
                needed = {name: max(value, recorded[name]) for name, value in self.limits(primary).items()}
        raised = [f"--{name}={value}" for name, value in needed.items() if value > int(self.configured(name))]
        try:
            # A promotion would wait for an archive that hangs.
            self.launch("--restore_command=", *raised)
        except Failure:
            # The replay can meet higher limits.
            if self.pid() or self.recorded_limits() == recorded:
                raise
            self.start_standby(primary)
        self.keep_login()
        self.release_log()

    def shut_down(self) -> None:
        """Writes a checkpoint and sends all WAL to the standbys. Only the checkpoint may take long."""
        def wait(share: float, most: float, is_done: Callable[[], bool] = lambda: False) -> bool:
            return wait_until(lambda: not self.pid() or is_done(), min(most, seconds_left() * share), is_urgent=True)

        foreign = None
        with suppress(Failure):
            foreign = self.query(f"select pid from pg_stat_replication where usename <> '{ACCOUNT}'",
                                 timeout=min(10, seconds_left() / 4)).split()
        self.session.close()
        self.tool("pg_ctl", "stop", "-D", self.data, "-m", "fast", "--no-wait", may_fail=True)
        if foreign is not None and not wait(0.2, 5):
            # A consumer that does not confirm would keep the checkpoint from beginning.
            for sender in foreign:
                if is_running(int(sender), "walsender"):
                    self.tool("pg_ctl", "kill", "TERM", sender, may_fail=True)
            wait(0.6, seconds_left(), lambda: not self.has_crashed())
        # An archive command can hang for ever.
        wait(0.3, HUNG_SECONDS)

    def stop(self) -> None:
        self.logged_at_launch = None
        if self.pid():
            self.shut_down()
        if self.pid():
            self.tool("pg_ctl", "stop", "-D", self.data, "-m", "immediate", "--no-wait", may_fail=True)
            wait_until(lambda: not self.pid(), min(HUNG_SECONDS, seconds_left() / 2))
        if not end_processes(self.data) or self.pid():
            raise Failure("PostgreSQL does not stop")

    def status(self) -> Json:
        status = json.loads(self.query(f"""select row_to_json(s) from (select not r as "isPrimary",
          exists(select from pg_stat_wal_receiver where status = 'streaming' and written_lsn > '0/0') as streams,
          {POSITION} as position, greatest(pg_last_wal_receive_lsn(), pg_last_wal_replay_lsn()) - '0/0' as received,
          case when r then coalesce((select received_tli from pg_stat_wal_receiver),
                                    (select timeline_id from pg_control_checkpoint()))
            else ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int end::text as timeline,
          (select sum(conflicts) from pg_stat_database) as conflicts from pg_is_in_recovery() r) s"""))
        return {**status, "progress": status["position"]}

    def lineage(self, node: str | None = None) -> Lineage:
        # Not the checkpoint's timeline, which is late, nor the newest history file, which a diverged standby fetches too.
        identifier, timeline, position, history = json.loads(self.query(f"""select json_build_array(
          system_identifier::text, timeline, {POSITION},
          encode(pg_read_binary_file('pg_wal/' || timeline || '.history', 0, 10000000, true), 'escape'))
          from pg_control_system(), (select left(max(name collate "C"), 8) timeline {SEGMENTS}) newest""", node))
        return {"id": identifier, "marks": marks_of(history or "", int(timeline, 16), position)}

    def latest(self, lineage: Lineage, _generations: list[int]) -> Lineage:
        return {"id": lineage["id"], "marks": dict(list(lineage["marks"].items())[-1:])}

    def log_time(self) -> int | None:
        return last_change(self.data.glob(LOG_FILES))

    def files_to_read(self) -> list[Path]:
        """The log may have a disk of its own."""
        return [self.data / "global/pg_control", *list(self.data.glob(LOG_FILES))[:1]]

    def standbys(self, position: int, peers: list[str]) -> dict[str, Stream]:
        rows = json.loads(self.query("""select coalesce(json_object_agg(slot_name, json_build_array(
          flush_lsn - '0/0', replay_lsn - '0/0', sync_state, restart_lsn - '0/0')), '{}')
          from pg_replication_slots left join pg_stat_replication on pid = active_pid and state = 'streaming'"""))
        found: dict[str, Stream] = {}
        for node in peers:
            received, applied, state, kept = rows.get(self.slot(node), [None] * 4)
            found[node] = Stream(received, applied, state == "sync", applied and max(0, position - applied),
                                 kept and max(0, position - kept))
        return found

    def wait_for(self, nodes: list[str]) -> None:
        names = ", ".join(map(self.slot, nodes))
        self.configure("wait", synchronous_standby_names=f"{len(nodes)} ({names})" if nodes else "")

    def is_waiting_as_configured(self, in_force: str) -> bool:
        file = self.own / "conf.d/understudy-wait.conf"
        return not file.exists() or file.read_text() == f"synchronous_standby_names = '{in_force}'\n"

    def apply_received(self, _is_forced: bool) -> None:
        """The promotion replays the received WAL. It would end a server whose replay waits for higher limits."""
        if self.query("select pg_is_in_recovery() and pg_is_wal_replay_paused()") == "t":
            self.stop()
            self.start_standby(None)

    def promote(self, _generation: int) -> None:
        for node in self.settings["nodes"]:
            if node != self.settings["node"]:
                # Other tools may have taken all slots. The standby tries again, and shows the reason.
                with suppress(Failure):
                    self.make_slot(node)
        self.tool("pg_ctl", "promote", "-D", self.data, "--no-wait")
        if not wait_until(self.has_left_recovery, seconds_left(), is_urgent=True):
            raise Failure("PostgreSQL is still recovering: raise the promote timeout of the resource")
        if "--max_" in (self.data / "postmaster.opts").read_text():
            # Only a primary can lower the limits.
            self.stop()
            self.launch()

    def has_left_recovery(self) -> bool:
        if not self.pid():
            raise Failure(f"PostgreSQL ended during its promotion ({self.current_log()})")
        if "in production" in self.tool("pg_controldata", self.data):
            return True
        succeeds(lambda: self.query(f"{END_READERS}; {WAKE_REPLAY}"))
        return False

    def make_slot(self, node: str, on: str | None = None) -> None:
        slot = self.slot(node)
        own = f"from pg_replication_slots where slot_name = '{slot}'"
        self.query(f"""select pg_drop_replication_slot(slot_name) {own} and wal_status = 'lost';
          select pg_create_physical_replication_slot('{slot}', true) where not exists(select {own})""", on)

    def release_log(self) -> None:
        self.query("select pg_drop_replication_slot(slot_name) from pg_replication_slots "
                   "where not active and slot_name ~ '^understudy_'")

    def greet(self, primary: str) -> None:
        """Prepares the primary for this standby."""
        self.make_slot(self.settings["node"], primary)

    def size(self, node: str | None) -> int:
        return int(self.sql("select sum(pg_database_size(oid)) from pg_database", node, None))

    def prepare_rewind(self, primary: str) -> None:
        # pg_rewind reads the primary's timeline from its last checkpoint.
        self.sql("checkpoint", primary, None)
        own, leading = self.lineage()["marks"], self.lineage(primary)["marks"]
        self.stop()
        self.keep_wal(max((min(end, leading[mark]) for mark, end in own.items() if mark in leading), default=0))
        self.files.move_out()

    def keep_wal(self, fork: int) -> None:
        """A session with synchronous_commit off, or a cancelled wait, was told that its commit had succeeded."""
        kept, unfinished = Path(f"{self.data}.rewound"), Path(f"{self.data}.rewound-new")
        segments = [file for file in self.data.glob("pg_wal/" + "[0-9A-F]" * 24)
                    if (start := written_start(file)) and start + file.stat().st_size > fork]
        shutil.rmtree(unfinished, ignore_errors=True)
        unfinished.mkdir(mode=0o700)
        for file in segments:
            shutil.copy(file, unfinished, follow_symlinks=False)
        run("sync", "--file-system", unfinished, timeout=None)
        shutil.rmtree(kept, ignore_errors=True)
        unfinished.rename(kept)

    def rewind(self, primary: str) -> None:
        own = self.data / "postgresql.auto.conf"
        settings = read(own) if own.exists() else ""
        (self.data / "standby.signal").unlink(missing_ok=True)
        self.tool("pg_rewind", "-D", self.data, f"--config-file={self.etc}/postgresql.conf",
                  f"--source-server={self.source(primary)}", timeout=None)
        # pg_rewind brings the primary's file.
        write(own, settings, "postgres")
        self.settle_folder()
        label = self.data / "backup_label"
        for segment in re.findall(r"\(file \w{8}(\w{16})\)", label.read_text() if label.exists() else ""):
            if not any(self.data.glob(f"pg_wal/*{segment}")):
                raise NeedsCopy("the primary no longer has the WAL that the rewound data needs")

    def follow(self, primary: str) -> None:
        self.stop()
        self.start_standby(primary)

    def why_stalled(self, primary: str) -> Failure:
        segments, size = json.loads(self.sql(f"""select json_build_array(json_agg(name),
          pg_size_bytes(current_setting('wal_segment_size'))) {SEGMENTS}""", primary))
        if lacks_wal(segments, size, self.lineage(primary)["marks"], self.status()["received"]):
            return NeedsCopy("the primary no longer has the WAL that this node needs")
        log = self.current_log()
        return Failure(f"replication does not start: {last_failure(log)} ({log})")

    def tablespaces(self, node: str | None) -> list[str]:
        locations = self.query("select pg_tablespace_location(oid) from pg_tablespace", node).splitlines()
        return [location for location in locations if location.startswith("/")]

    def check_copy(self, primary: str, _primary_sends: bool) -> int:
        """Returns the room that it needs."""
        for home in map(home_of, self.tablespaces(primary)):
            if self.data in home.parents:
                raise Failure(f"the tablespace {home} is inside the data folder: move it out")
            if not succeeds(lambda home=home: run("test", "-w", home, user="postgres")):
                raise Failure(f"the folder {home} of a tablespace is missing, or postgres cannot write to it")
        return self.size(primary)

    def copy(self, primary: str, progress: Record, _primary_sends: bool) -> None:
        had_no_settings = self.has_lost("postgresql.conf")
        # The folder that was set aside keeps its tablespaces where they are.
        targets = {old: home_of(old) / (stamped("copy") if any(home_of(old).iterdir()) else "")
                   for old in self.tablespaces(primary)}
        write(self.own / "understudy.tablespaces", json.dumps(list(map(str, targets.values()))))
        progress.save(folders=list(map(str, targets.values())))
        mappings = ["-T" + "=".join(str(path).replace("=", "\\=") for path in pair) for pair in targets.items()]
        make_folder(self.data, "postgres", "700")
        self.tool("pg_basebackup", "-w", "-d", self.source(primary), "-D", self.data, "-c", "fast",
                  "--slot", self.slot(self.settings["node"]), *mappings, timeout=None)
        (self.own / "understudy.tablespaces").unlink()
        self.settle_folder()
        if had_no_settings:
            # It has the primary's now. Their keys have a new owner, and their TLS may have been ours.
            run("chmod", "--recursive", "go=", self.data, user="postgres", timeout=None)
            self.install()

    def leave_folder(self) -> None:
        """Before the data folder is set aside."""
        self.files.keep()

    def settle_folder(self) -> None:
        """After the data folder got other contents."""
        self.files.restore()
        relabel(self.data)

    def copied_bytes(self, progress: Record) -> int:
        return size_of(self.data, *map(Path, progress.get("folders", [])), without=["pg_wal"])

    def delete(self, folder: Path) -> None:
        """A data folder, with those tablespaces that no other copy uses."""
        def linked(data: Path) -> set[Path]:
            return {link.resolve() for link in data.glob("pg_tblspc/*")}

        if folder == self.data:
            self.files.keep()
        places = linked(folder)
        # pg_basebackup makes the links last.
        if folder == self.data and (unfinished := self.own / "understudy.tablespaces").exists():
            places |= {Path(place).resolve() for place in json.loads(unfinished.read_text())}
            unfinished.unlink()
        others = {self.data, *self.data.parent.glob(f"{self.data.name}.*")} - {folder}
        for place in places.difference(*map(linked, others)):
            for files in place.glob(f"PG_{self.settings['version']}_*"):
                shutil.rmtree(files)
            if place != home_of(str(place)):
                with suppress(OSError):
                    place.rmdir()
        if folder.exists():
            shutil.rmtree(folder)

    def make_empty(self) -> None:
        make_folder(self.data, "postgres", "700")
        self.tool("initdb", "-D", self.data, "--auth-local=peer", "--auth-host=scram-sha-256", timeout=None)
        for name in () if self.files.are_in_data else MAIN_FILES:
            (self.data / name).unlink()
        self.settle_folder()

    def own_rules(self, name: str) -> list[str]:
        """The administrator's lines."""
        lines = read(self.etc / name).splitlines()
        return [line for line in lines if not line.endswith(MARK)]

    def is_retired(self) -> bool:
        file = self.data / "standby.signal"
        return file.exists() and file.read_text() == RETIRED

    def set_retired(self, is_retired: bool) -> None:
        """A standby without a primary is read-only."""
        if is_retired and self.data.exists():
            write(self.data / "standby.signal", RETIRED, "postgres")
        elif self.is_retired():
            (self.data / "standby.signal").unlink()

    def set_rules(self, name: str, first: list[str], last: list[str]) -> None:
        before, after = ([rule + MARK for rule in rules] for rules in (first, last))
        with self.files.locked():
            if not self.has_lost(name):
                write(self.etc / name, "\n".join([*before, *self.own_rules(name), *after, ""]), "postgres")

    def has_lost(self, name: str) -> bool:
        """Whether a configuration file went with the data. The next copy brings the primary's."""
        return self.files.are_in_data and not (self.etc / name).exists()

    def include_own(self) -> None:
        """Adds or removes the line that includes the replication's settings. Debian's file includes conf.d by itself."""
        if self.is_debian or self.has_lost("postgresql.conf"):
            return
        included = self.own / "understudy.conf"
        # A backup of the data folder must also start on a server without that file.
        wanted = [f"include_if_exists = '{included}'{MARK}"] if "node" in self.settings and included.exists() else []
        with self.files.locked(), rights_for(self.etc / "postgresql.conf"):
            main = (self.etc / "postgresql.conf").resolve()
            if [line for line in read(main).splitlines() if line.endswith(MARK)] != wanted:
                write(main, "\n".join([*self.own_rules("postgresql.conf"), *wanted, ""]), like=main.stat())

    def set_value(self, name: str, value: str) -> None:
        """In the administrator's file."""
        if self.is_debian:
            run("pg_conftool", "--", *self.instance.split("/"), "set", name, value, user="postgres")
            return
        main, quoted = self.etc / "postgresql.conf", re.sub(r"(['\\])", r"\1\1", value).replace("\n", r"\n")
        rewrite(main, f"{read(main).rstrip()}\n{name} = '{quoted}'\n")

    def set_access(self) -> None:
        kind = "hostssl" if self.settings.get("requiresTls") else "host"
        members = [f"{kind} replication,postgres {ACCOUNT} {address}/{128 if ':' in address else 32} scram-sha-256"
                   for address in self.settings["nodes"].values()]
        self.set_rules("pg_ident.conf", [f"understudy postgres {AGENT_ACCOUNT}"], [])
        # Without the rejection, every later rule for all users would admit the accounts too.
        self.set_rules("pg_hba.conf", [f"local all {AGENT_ACCOUNT} peer map=understudy", *members,
                                       f"host replication,all {ACCOUNT},{AGENT_ACCOUNT} all reject"],
                       # This method uses SCRAM too, unless the password was stored as MD5.
                       [f"host all all {self.settings['clients']} md5"]
                       if self.settings.get("admitsClients", True) else [])
        self.reload()

    def keep_login(self) -> None:
        """Configuration management replaces these files, and administrators put their rules first."""
        hba, ident = (read(self.etc / name) for name in ("pg_hba.conf", "pg_ident.conf"))
        if AGENT_ACCOUNT not in ident or AGENT_ACCOUNT not in "".join(re.findall(r"(?m)^\s*local\s.*", hba)[:1]):
            self.set_access()
            wait_until(lambda: succeeds(lambda: self.sql("select")), 2)

    def tend(self, is_primary: bool) -> None:
        """After the queries of a monitor."""
        if is_primary and self.users[0] != AGENT_ACCOUNT:
            self.make_agent_account()

    def set_start(self, old: str, new: str) -> None:
        file = self.etc / "start.conf"
        write(file, re.sub(f"(?m)^{old}", new, read(file)), like=file.stat())

    def install(self) -> None:
        write(self.own / "understudy.pgpass", f"*:*:*:{ACCOUNT}:{self.settings['password']}\n", "postgres")
        self.configure("replication", **FIXED, max_slot_wal_keep_size=f"{self.settings['logLimitBytes'] >> 20}MB")
        if not self.is_debian:
            write(self.own / "understudy.conf", "include_dir = 'conf.d'\n", "postgres")
            self.include_own()
        if self.settings.get("offersTls") and not self.has_lost("postgresql.conf") and self.configured("ssl") == "off":
            certificate = self.own / "understudy.pem"
            make_certificate(certificate, "postgres")
            self.configure("tls", ssl="on", ssl_cert_file=certificate, ssl_key_file=certificate)
        self.set_access()
        if self.is_debian:
            self.set_start("auto", "manual")

    def make_agent_account(self) -> None:
        self.sql(f"""set synchronous_commit = local;
          select 'create role {AGENT_ACCOUNT} superuser login' where to_regrole('{AGENT_ACCOUNT}') is null \\gexec""")

    def make_account(self) -> None:
        self.make_agent_account()
        self.sql(f"""set log_statement = none; set log_min_error_statement = panic;
          set password_encryption = 'scram-sha-256'; set synchronous_commit = local;
          set log_min_duration_statement = -1;
          select 'create role {ACCOUNT}' where to_regrole('{ACCOUNT}') is null \\gexec
          alter role {ACCOUNT} login replication password '{self.settings['password']}';
          grant connect on database postgres to {ACCOUNT};
          grant pg_checkpoint, pg_read_all_stats to {ACCOUNT}; grant execute on function {REWIND_FUNCTIONS} to {ACCOUNT}""")

    def limit_access(self, is_primary: bool) -> None:
        """Standbys receive the account with the data, and have no slots."""
        if not is_primary:
            return
        self.make_account()
        nodes = self.settings["nodes"]
        self.sql(f"""select pg_terminate_backend(pid, 2000) from pg_stat_activity
            where usename = '{ACCOUNT}' and client_addr <> all('{{{",".join(nodes.values())}}}');
          select pg_drop_replication_slot(slot_name) from pg_replication_slots
            where slot_name ~ '^understudy_' and slot_name <> all('{{{",".join(map(self.slot, nodes))}}}')""")

    def uninstall(self) -> None:
        """Of a stopped server. A former primary still has its slots, and they would keep WAL without a limit."""
        for slot in self.data.glob("pg_replslot/understudy_*"):
            run("rm", "--recursive", slot, user="postgres")
        for file in [*self.own.glob("conf.d/understudy-*.conf"), *self.own.glob("understudy.*")]:
            file.unlink(missing_ok=True)
        for name in ("pg_hba.conf", "pg_ident.conf"):
            self.set_rules(name, [], [])
        if self.is_debian:
            self.set_start("manual", "auto")
            # A generator of systemd reads start.conf.
            run("systemctl", "daemon-reload", timeout=None)
            return
        self.include_own()
        for folder in (self.own / "conf.d", self.own):
            with suppress(OSError):
                folder.rmdir()

    def drop_account(self) -> None:
        self.release_log()
        for role in (ACCOUNT, AGENT_ACCOUNT):
            self.sql(f"select 'drop owned by {role}', 'drop role {role}' where to_regrole('{role}') is not null \\gexec")
