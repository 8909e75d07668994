"""MariaDB's replication with GTIDs and semi-synchronous commits, in Debian's layout."""
import os
import re
import signal
import subprocess
import tempfile
from contextlib import suppress
from pathlib import Path
from typing import Collection

from database_host import (ACCOUNT, ENVIRONMENT, Failure, Json, last_change, live_pid, number_of, run, succeeds,
                           wait_until, write)

SERVER = Path("/usr/sbin/mariadbd")
OPTIONS = Path("/etc/mysql/mariadb.conf.d/99-understudy.cnf")
RETIRED = Path("/etc/mysql/mariadb.conf.d/99-left-cluster.cnf")
LOGIN = Path("/etc/mysql/understudy-replication.cnf")
# An evicted node has 90 s for its whole clean-up.
RECOVERY_SECONDS = 40
# The flags of a binary log's first event. The lowest bit is set until the server closes the log.
LOG_FLAGS_AT = 21


def position_of(file: str, offset: str | int) -> int:
    return (int(file.rpartition(".")[2] or 0) << 40) + int(offset)


def sequences(state: str) -> dict[str, int]:
    """The last sequence number of each domain and server in a list of GTIDs."""
    return {origin: int(number) for origin, number in re.findall(r"(\d+-\d+)-(\d+)", state)}


class MariaDB:
    # It waits for only one standby.
    MAX_COPIES = 2
    CAN_REWIND = False

    def __init__(self, settings: Json) -> None:
        self.settings = settings
        self.data = Path(settings["data"])

    @staticmethod
    def find() -> Json | None:
        if not SERVER.exists():
            return None
        text = run(SERVER, "--help", "--verbose", user="mysql")
        values = dict(re.findall(r"(?m)^(datadir|port|pid-file) +(\S.*)$", text))
        version = re.findall(r"Ver (\d+)\.(\d+)", text)[0]
        if tuple(map(int, version)) < (10, 11):
            return None
        return {"version": ".".join(version), "data": values["datadir"].rstrip("/"), "port": int(values["port"]),
                "pidFile": values["pid-file"], "units": ["mariadb"]}

    def source(self, node: str) -> list[str]:
        return [f"--defaults-file={LOGIN}", f"--host={self.settings['nodes'][node]}", f"--port={self.settings['port']}"]

    def sql(self, text: str, node: str | None = None, timeout: float | None = 20, form: str = "-N") -> str:
        try:
            return run("mariadb", *(self.source(node) if node else []), "-B", form, text=text, timeout=timeout)
        except Failure as failure:
            # The client repeats the failed statement, which can contain the password.
            raise Failure(re.sub(r"^.*-{14} ", "", str(failure))) from None

    def row(self, text: str, node: str | None = None, timeout: float = 20) -> dict[str, str]:
        return dict(re.findall(r"(?m)^ *(\w+): ?(.*)$", self.sql(text, node, timeout, "--vertical")))

    def pid(self) -> int | None:
        return live_pid(self.data / self.settings["pidFile"], "mariadbd")

    def launch(self, *options: str, seconds: float = 580) -> None:
        run("install", "-d", "-omysql", "/run/mysqld")
        server = subprocess.Popen(["systemd-cat", "--identifier=mariadbd", SERVER, "--user=mysql", *options],
                                  stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                  env=ENVIRONMENT, start_new_session=True)
        wait_until(lambda: server.poll() is not None or succeeds(lambda: run("mariadb-admin", "ping")), seconds)
        if not self.pid():
            server.kill()
            raise Failure("MariaDB does not start: see journalctl -t mariadbd")

    def launch_unreachable(self) -> None:
        self.launch("--skip-networking")

    def start(self, is_superseded: bool) -> None:
        # With these options, crash recovery drops the last transactions, which saves a new copy. Some of them were
        # acknowledged, so it is safe only if another node has taken over.
        self.launch(*(["--init-rpl-role=SLAVE", "--rpl-semi-sync-slave-enabled"] if is_superseded else []))

    def stop(self) -> None:
        if self.pid() and succeeds(lambda: self.sql("shutdown wait for all slaves")):
            wait_until(lambda: not self.pid(), 40)
        for how in (signal.SIGTERM, signal.SIGKILL):
            if pid := self.pid():
                os.kill(pid, how)
                wait_until(lambda: not self.pid(), 25)
        if self.pid():
            raise Failure("MariaDB does not stop")

    def status(self) -> Json:
        # SHOW MASTER STATUS would hang while commits wait for a standby.
        value = "(select variable_value from information_schema.global_status where variable_name = 'binlog_snapshot_{0}') {0}"
        row = self.row(f"select @@read_only ro, @@gtid_binlog_pos gtid, {value.format('file')}, "
                       f"{value.format('position')}; show slave status")
        return {"isPrimary": row["ro"] in ("0", "OFF"), "streams": self.streams(row), "timeline": row["gtid"],
                "position": position_of(row["file"], row["position"]),
                "progress": sum(sequences(row["gtid"]).values()),
                "conflicts": int(row.get("Last_SQL_Errno", "0") != "0")}

    def log_time(self) -> int | None:
        return last_change(self.data.glob("understudy-bin.*[0-9]"))

    @staticmethod
    def streams(row: dict[str, str]) -> bool:
        return row.get("Slave_IO_Running") == row.get("Slave_SQL_Running") == "Yes" and row["Master_Log_File"] != ""

    def standbys(self, position: int) -> dict[str, Json]:
        logs = {position_of(file.name, 0): file.stat().st_size for file in self.data.glob("understudy-bin.*[0-9]")}
        found = {}
        for node in self.settings["nodes"].keys() - {self.settings["node"]}:
            row: dict[str, str] = {}
            with suppress(Failure):
                row = self.row("show slave status", node, 2)
            received = position_of(row["Master_Log_File"], row["Read_Master_Log_Pos"]) if self.streams(row) else None
            lag = received and sum(max(0, min(position, at + size) - max(received, at)) for at, size in logs.items())
            found[node] = {"received": received, "lagBytes": lag, "logBytes": sum(logs.values())}
        return found

    def wait_for(self, nodes: list[str]) -> None:
        wanted = str(int(bool(nodes)))
        if self.sql("select @@rpl_semi_sync_master_enabled") != wanted:
            self.sql(f"set global rpl_semi_sync_master_enabled = {wanted}")

    def apply_received(self) -> None:
        self.sql("stop slave io_thread", timeout=None)
        received = self.row("show slave status").get("Gtid_IO_Pos")
        while received and self.sql(f"select master_gtid_wait('{received}', 1)") != "0":
            if self.row("show slave status")["Slave_SQL_Running"] != "Yes":
                raise Failure("MariaDB cannot apply the transactions that it received")

    def promote(self, generation: int) -> None:
        # Crash recovery can drop a transaction that the standby has. A new server id keeps its GTID from being reused.
        self.sql(f"stop slave; reset slave all; set global server_id = {generation}; set global read_only = 0")

    def release_log(self) -> None:
        self.sql("flush local binary logs")
        self.sql(f"do sleep(2); purge binary logs to '{self.row('show master status')['File']}'")

    def greet(self, primary: str) -> int:
        return self.size(primary)

    def size(self, node: str | None) -> int:
        """The room that a copy needs: the dump and the tables."""
        return 2 * int(self.sql("select sum(data_length + index_length) from information_schema.tables", node))

    def rewind(self, primary: str) -> bool:
        """MariaDB cannot rewind, so this only checks that there is no need."""
        self.sql("stop slave", timeout=None)
        own, theirs = (sequences(self.sql("select @@gtid_binlog_state", node)) for node in (None, primary))
        if any(number > theirs.get(origin, 0) for origin, number in own.items()):
            raise Failure("this node has transactions that the primary lacks")
        return False

    def follow(self, primary: str) -> None:
        self.sql(f"""stop slave; reset slave all; set global gtid_slave_pos = @@gtid_binlog_pos;
          set global rpl_semi_sync_slave_enabled = 1;
          change master to master_host = '{self.settings['nodes'][primary]}', master_port = {self.settings['port']},
            master_user = '{ACCOUNT}', master_password = '{self.settings['password']}',
            master_use_gtid = slave_pos, master_connect_retry = 1; start slave""")

    def copy(self, primary: str) -> None:
        with tempfile.TemporaryFile(dir=self.data.parent) as dump:
            run("mariadb-dump", *self.source(primary), "--all-databases", "--single-transaction", "--master-data",
                "--gtid", "--routines", "--events", "--hex-blob", "--max-allowed-packet=1G", "--flush-privileges",
                stdout=dump, timeout=None)
            self.make_empty()
            self.launch()
            self.sql("reset master")
            dump.seek(0)
            run("mariadb", "--init-command=set sql_log_bin = 0", "--max-allowed-packet=1G", stdin=dump, timeout=None)
        # The history before the dump tells later whether another node has diverged.
        last = self.sql("select @@gtid_slave_pos")
        ends = {origin.split("-")[0]: number for origin, number in sequences(last).items()}
        earlier = [f"{origin}-{number}" for origin, number
                   in sequences(self.sql("select @@gtid_binlog_state", primary)).items()
                   if number < ends.get(origin.split("-")[0], 0)]
        self.sql(f"reset master; set global gtid_binlog_state = '{','.join([*earlier, last])}'")

    def make_empty(self) -> None:
        run("mariadb-install-db", "--user=mysql", "--skip-test-db", "--skip-name-resolve", timeout=None)

    def shared_settings(self) -> dict[str, str]:
        return self.row("select @@lower_case_table_names lower_case_table_names")

    def differences(self, port: int, shared: dict[str, str]) -> list[str]:
        own = dict(re.findall(r"(?m)^([\w-]+) +(\S+)$", run(SERVER, "--help", "--verbose", user="mysql")))
        return [name for name, value in {"port": str(port), **shared}.items() if own.get(name.replace("_", "-")) != value]

    def take_settings(self, _port: int, _shared: dict[str, str]) -> None:
        """The settings are equal already, and the accounts come with the data."""
        self.set_retired(False)

    def is_retired(self) -> bool:
        return RETIRED.exists()

    def set_retired(self, is_retired: bool) -> None:
        if is_retired:
            write(RETIRED, "# This node has left its cluster. To write here, delete this file.\n[mariadbd]\nread_only = 1\n")
            RETIRED.chmod(0o644)
        else:
            RETIRED.unlink(missing_ok=True)

    def inspect(self) -> Json:
        system = {"mysql", "sys", "information_schema", "performance_schema"}
        return {"contents": sorted(set(self.sql("show databases").splitlines()) - system),
                "replicates": self.sql("show all slaves status; show slave hosts; select 1 from dual where @@wsrep_on") != "",
                "hasDataElsewhere": any(self.data.glob("*/*.isl")),
                "shared": self.shared_settings(), "origin": None}

    def install(self) -> None:
        write(LOGIN, f"[client]\nuser={ACCOUNT}\npassword={self.settings['password']}\n")
        options = {
            "bind_address": "*", "server_id": number_of(self.settings, self.settings["node"]) + 1,
            "log_bin": "understudy-bin", "relay_log": "understudy-relay", "log_slave_updates": 1, "binlog_format": "ROW",
            "expire_logs_days": 7, "gtid_strict_mode": 1, "sync_binlog": 1, "innodb_flush_log_at_trx_commit": 1,
            "read_only": 1, "skip_slave_start": 1, "slave_net_timeout": 10,
            # MariaDB must never stop waiting by itself.
            "rpl_semi_sync_master_wait_point": "AFTER_SYNC", "rpl_semi_sync_master_timeout": 2**32 - 1,
            "rpl_semi_sync_slave_kill_conn_timeout": 1,
        }
        write(OPTIONS, "[mariadbd]\n" + "".join(f"{name} = {value}\n" for name, value in options.items()))
        OPTIONS.chmod(0o644)

    def make_account(self, is_logged: bool = True) -> None:
        for address in self.settings["nodes"].values():
            self.sql(f"""set sql_log_bin = {int(is_logged)}; set @hash = password('{self.settings['password']}');
              execute immediate concat('create or replace user {ACCOUNT}@`{address}` identified by password ', quote(@hash));
              grant replication slave, slave monitor, binlog monitor, reload, select, show view, event, trigger
                on *.* to {ACCOUNT}@`{address}`""")

    def limit_access(self, _is_primary: bool) -> None:
        """Each node keeps its own accounts: a logged statement could wait for the standby that needs the account."""
        self.make_account(is_logged=False)
        self.drop_account(kept=set(self.settings["nodes"].values()))

    def has_crashed(self) -> bool:
        """Of a stopped server. Only the last log tells: recovery leaves the flag in the earlier ones."""
        last = max(self.data.glob("understudy-bin.*[0-9]"), key=lambda file: position_of(file.name, 0), default=None)
        if not last:
            return False
        with last.open("rb") as log:
            head = log.read(LOG_FLAGS_AT + 1)
        return len(head) <= LOG_FLAGS_AT or bool(head[LOG_FLAGS_AT] & 1)

    def uninstall(self) -> None:
        """After a crash, MariaDB does not start without the binary log, which decides its prepared transactions."""
        if self.has_crashed():
            succeeds(lambda: self.launch("--skip-networking", seconds=RECOVERY_SECONDS))
            self.stop()
        files = [LOGIN, *self.data.glob("understudy-relay.*"), self.data / "master.info", self.data / "relay-log.info"]
        if self.has_crashed():
            write(OPTIONS, "# For crash recovery. Delete this file after MariaDB has started and stopped once.\n"
                           "[mariadbd]\nlog_bin = understudy-bin\n")
            OPTIONS.chmod(0o644)
        else:
            files += [OPTIONS, *self.data.glob("understudy-bin.*")]
        for file in files:
            file.unlink(missing_ok=True)

    def drop_account(self, kept: Collection[str] = ()) -> None:
        for address in self.sql(f"select host from mysql.user where user = '{ACCOUNT}'").split():
            if address not in kept:
                self.sql(f"set sql_log_bin = 0; drop user {ACCOUNT}@`{address}`; kill user {ACCOUNT}@`{address}`")
