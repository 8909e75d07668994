"""PostgreSQL's streaming replication, in Debian's layout."""
import json
import re
import time
from contextlib import suppress
from pathlib import Path
from typing import Any

from database_host import ACCOUNT, Failure, Json, last_change, live_pid, number_of, run, wait_until, write

MARK = " # understudy"
RETIRED = "This node has left its cluster. To write here, start PostgreSQL and run pg_ctlcluster VERSION main promote.\n"
REWIND_FUNCTIONS = ("pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text), "
                    "pg_read_binary_file(text, bigint, bigint, boolean)")


class PostgreSQL:
    MAX_COPIES = 16
    CAN_REWIND = True

    def __init__(self, settings: Json) -> None:
        self.settings = settings
        self.data = Path(settings["data"])
        self.etc = Path(f"/etc/postgresql/{settings['version']}/main")

    @staticmethod
    def find() -> Json | None:
        versions = [file.parts[3] for file in Path("/etc/postgresql").glob("*/main/postgresql.conf")]
        version = max(versions, key=float, default="0")
        if float(version) < 15:
            return None
        data, port = (run(f"/usr/lib/postgresql/{version}/bin/postgres", "-D", f"/etc/postgresql/{version}/main",
                          "-C", name, user="postgres") for name in ("data_directory", "port"))
        return {"version": version, "data": data, "port": int(port),
                "units": ["postgresql", f"postgresql@{version}-main"]}

    def tool(self, name: str, *arguments: object, **options: Any) -> str:
        return run(f"/usr/lib/postgresql/{self.settings['version']}/bin/{name}", *arguments, user="postgres", **options)

    def source(self, node: str) -> str:
        return (f"host={self.settings['nodes'][node]} port={self.settings['port']} user={ACCOUNT} dbname=postgres "
                f"passfile={self.etc}/understudy.pgpass connect_timeout=3 tcp_user_timeout=20000 keepalives_idle=10")

    def sql(self, text: str, node: str | None = None, timeout: float | None = 20) -> str:
        target = self.source(node) if node else f"port={self.settings['port']} dbname=postgres"
        return self.tool("psql", "-XAtqw", "-vON_ERROR_STOP=1", "-vVERBOSITY=terse", target, text=text, timeout=timeout)

    def slot(self, node: str) -> str:
        return f"understudy_{number_of(self.settings, node)}"

    def configure(self, part: str, **values: object) -> None:
        file = self.etc / f"conf.d/understudy-{part}.conf"
        text = "".join(f"{name} = '{value}'\n" for name, value in values.items())
        if not file.exists() or file.read_text() != text:
            write(file, text, "postgres")
            self.reload()

    def reload(self) -> None:
        if self.pid():
            self.tool("pg_ctl", "reload", "-D", self.data)

    def pid(self) -> int | None:
        return live_pid(self.data / "postmaster.pid", "bin/postgres")

    def launch(self, *options: str) -> None:
        self.tool("pg_ctl", "start", "-D", self.data, "-t", 580,
                  "-o", " ".join([f"--config_file={self.etc}/postgresql.conf", *options]),
                  "-l", f"/var/log/postgresql/postgresql-{self.settings['version']}-main.log", timeout=None)

    def launch_unreachable(self) -> None:
        self.launch("--listen_addresses=")

    def start(self, _is_superseded: bool) -> None:
        self.start_standby(None)

    def start_standby(self, primary: str | None) -> None:
        me = self.settings["node"]
        self.configure("source", primary_slot_name=self.slot(me),
                       primary_conninfo=f"{self.source(primary)} application_name={self.slot(me)}" if primary else "")
        write(self.data / "standby.signal", "", "postgres")
        self.launch()
        self.release_log()

    def stop(self) -> None:
        # A fast shutdown sends all WAL to the connected standbys.
        for mode in ("fast", "immediate"):
            if self.pid():
                with suppress(Failure):
                    self.tool("pg_ctl", "stop", "-D", self.data, "-m", mode, "-t", 50, timeout=None)
        if not wait_until(lambda: not self.pid(), 5):
            raise Failure("PostgreSQL does not stop")

    def status(self) -> Json:
        status = json.loads(self.sql("""select row_to_json(s) from (select not r as "isPrimary",
          exists(select from pg_stat_wal_receiver where status = 'streaming' and written_lsn > '0/0') as streams,
          case when r then pg_last_wal_replay_lsn() else pg_current_wal_flush_lsn() end - '0/0' as position,
          case when r then coalesce((select received_tli from pg_stat_wal_receiver),
                                    (select timeline_id from pg_control_checkpoint()))
            else ('x' || left(pg_walfile_name(pg_current_wal_lsn()), 8))::bit(32)::int end::text as timeline,
          (select sum(conflicts) from pg_stat_database) as conflicts from pg_is_in_recovery() r) s"""))
        return {**status, "progress": status["position"]}

    def log_time(self) -> int | None:
        return last_change(self.data.glob("pg_wal/" + "[0-9A-F]" * 24))

    def standbys(self, position: int) -> dict[str, Json]:
        rows = json.loads(self.sql("""select coalesce(json_object_agg(slot_name, json_build_array(
          case when state = 'streaming' then flush_lsn - '0/0' end, restart_lsn - '0/0')), '{}')
          from pg_replication_slots left join pg_stat_replication on pid = active_pid"""))
        found = {}
        for node in self.settings["nodes"]:
            received, kept = rows.get(self.slot(node), (None, None))
            found[node] = {"received": received, "lagBytes": received and max(0, position - received),
                           "logBytes": kept and max(0, position - kept)}
        return found

    def wait_for(self, nodes: list[str]) -> None:
        names = ", ".join(map(self.slot, nodes))
        self.configure("wait", synchronous_standby_names=f"{len(nodes)} ({names})" if nodes else "")

    def apply_received(self) -> None:
        """Received WAL is on disk, and the promotion replays it."""

    def promote(self, _generation: int) -> None:
        for node in self.settings["nodes"]:
            if node != self.settings["node"]:
                self.make_slot(node)
        self.tool("pg_ctl", "promote", "-D", self.data, "-t", 580, timeout=None)

    def make_slot(self, node: str, on: str | None = None) -> None:
        slot = self.slot(node)
        own = f"from pg_replication_slots where slot_name = '{slot}'"
        self.sql(f"""select pg_drop_replication_slot(slot_name) {own} and wal_status = 'lost';
          select pg_create_physical_replication_slot('{slot}', true) where not exists(select {own})""", on)

    def release_log(self) -> None:
        self.sql("select pg_drop_replication_slot(slot_name) from pg_replication_slots "
                 "where not active and slot_name ~ '^understudy_'")

    def greet(self, primary: str) -> int:
        """Prepares the primary for this standby. Returns the size of its data."""
        self.make_slot(self.settings["node"], primary)
        # pg_rewind reads the primary's timeline from its last checkpoint.
        self.sql("checkpoint", primary, None)
        return self.size(primary)

    def size(self, node: str | None) -> int:
        return int(self.sql("select sum(pg_database_size(oid)) from pg_database", node, None))

    def rewind(self, primary: str) -> bool:
        """Returns whether it discarded anything."""
        self.stop()
        (self.data / "standby.signal").unlink(missing_ok=True)
        self.tool("pg_rewind", "-D", self.data, f"--config-file={self.etc}/postgresql.conf",
                  f"--source-server={self.source(primary)}", timeout=None)
        return (self.data / "backup_label").exists()

    def follow(self, primary: str) -> None:
        self.stop()
        self.start_standby(primary)

    def copy(self, primary: str) -> None:
        run("install", "-d", "-m700", "-opostgres", "-gpostgres", self.data)
        self.tool("pg_basebackup", "-w", "-d", self.source(primary), "-D", self.data, "-c", "fast", timeout=None)

    def make_empty(self) -> None:
        run("install", "-d", "-m700", "-opostgres", "-gpostgres", self.data)
        self.tool("initdb", "-D", self.data, timeout=None)
        # Debian keeps these in /etc.
        for name in ("postgresql.conf", "pg_hba.conf", "pg_ident.conf"):
            (self.data / name).unlink()

    def limits(self) -> dict[str, str]:
        """A standby does not start with lower values than its primary."""
        return json.loads(self.sql(
            "select json_object_agg(name, setting) from pg_settings where name ~ "
            "'^max_(connections|worker_processes|wal_senders|prepared_transactions|locks_per_transaction)$'"))

    def own_rules(self) -> list[str]:
        """The administrator's lines of pg_hba.conf."""
        return [line for line in (self.etc / "pg_hba.conf").read_text().splitlines() if not line.endswith(MARK)]

    def shared_settings(self) -> dict[str, str]:
        return {"pg_hba.conf": "\n".join([*self.own_rules(), ""]), **self.limits()}

    def differences(self, _port: int, _shared: dict[str, str]) -> list[str]:
        """None that `take_settings` cannot remove."""
        return []

    def take_settings(self, port: int, shared: dict[str, str]) -> None:
        """Gives a new standby the primary's limits and rules, so that the same clients can connect after a failover."""
        limits = {"port": port, **shared}
        rules, file = limits.pop("pg_hba.conf"), self.etc / "pg_hba.conf"
        if file.read_text() != rules:
            write(file.with_name(time.strftime("pg_hba.conf.original-%Y%m%d-%H%M%S")), file.read_text(), "postgres")
            write(file, str(rules), "postgres")
        for name, value in limits.items():
            if self.tool("postgres", "-D", self.etc, "-C", name) != str(value):
                run("pg_conftool", self.settings["version"], "main", "set", name, value)

    def is_retired(self) -> bool:
        file = self.data / "standby.signal"
        return file.exists() and file.read_text() == RETIRED

    def set_retired(self, is_retired: bool) -> None:
        """A standby without a primary is read-only."""
        if is_retired and self.data.exists():
            write(self.data / "standby.signal", RETIRED, "postgres")
        elif self.is_retired():
            (self.data / "standby.signal").unlink()

    def inspect(self) -> Json:
        rules = [line.split("#")[0].split() for line in (self.etc / "pg_hba.conf").read_text().splitlines()]
        return {
            "contents": self.sql("select datname from pg_database where datname <> 'postgres' and not datistemplate "
                                 "union all select relname from pg_stat_user_tables").splitlines(),
            "replicates": self.sql(f"select pg_is_in_recovery() and {not self.is_retired()} "
                                   "or exists(select from pg_stat_replication) or exists("
                                   "select from pg_file_settings where sourcefile ~ 'auto.conf$' and "
                                   "name ~ '^(primary_|synchronous_standby_names)')") == "t",
            "hasDataElsewhere": (self.data / "pg_wal").is_symlink() or any((self.data / "pg_tblspc").iterdir()),
            "shared": {"pg_hba.conf": str([rule for rule in rules if rule]), **self.limits()},
            "origin": json.loads(self.sql("""select json_build_object('id', system_identifier::text, 'transactions',
              pg_snapshot_xmax(pg_current_snapshot())::text::numeric) from pg_control_system()""")),
        }

    def set_access(self, first: list[str], last: list[str]) -> None:
        before, after = ([f"host {rule}{MARK}" for rule in rules] for rules in (first, last))
        write(self.etc / "pg_hba.conf", "\n".join([*before, *self.own_rules(), *after, ""]), "postgres")
        self.reload()

    def set_start(self, old: str, new: str) -> None:
        file = self.etc / "start.conf"
        file.write_text(re.sub(f"(?m)^{old}", new, file.read_text()))

    def install(self) -> None:
        write(self.etc / "understudy.pgpass", f"*:*:*:{ACCOUNT}:{self.settings['password']}\n", "postgres")
        self.configure("replication", listen_addresses="*", wal_log_hints="on", hot_standby="on", wal_keep_size="128MB",
                       max_slot_wal_keep_size=f"{self.settings['logLimitBytes'] >> 20}MB", hot_standby_feedback="on",
                       synchronous_commit="on", wal_sender_timeout="15s", wal_receiver_timeout="15s",
                       wal_retrieve_retry_interval="1s")
        members = [f"replication,postgres {ACCOUNT} {address}/{128 if ':' in address else 32} scram-sha-256"
                   for address in self.settings["nodes"].values()]
        # Without the rejection, every later rule for all users would admit the account too.
        self.set_access([*members, f"replication,all {ACCOUNT} all reject"],
                        [f"all all {self.settings['clients']} scram-sha-256"])
        self.set_start("auto", "manual")

    def make_account(self) -> None:
        self.sql(f"""set log_statement = none; set log_min_error_statement = panic;
          set password_encryption = 'scram-sha-256'; set synchronous_commit = local;
          set log_min_duration_statement = -1;
          select 'create role {ACCOUNT}' where to_regrole('{ACCOUNT}') is null \\gexec
          alter role {ACCOUNT} login replication password '{self.settings['password']}';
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
        for file in [*self.etc.glob("conf.d/understudy-*.conf"), self.etc / "understudy.pgpass"]:
            file.unlink(missing_ok=True)
        self.set_access([], [])
        self.set_start("manual", "auto")
        # A generator of systemd reads start.conf.
        run("systemctl", "daemon-reload", timeout=None)

    def drop_account(self) -> None:
        self.release_log()
        self.sql(f"select 'drop owned by {ACCOUNT}', 'drop role {ACCOUNT}' where to_regrole('{ACCOUNT}') is not null \\gexec")
