"""MariaDB's replication with GTIDs and semi-synchronous commits."""
from __future__ import annotations

import hashlib
import os
import re
import shutil
import signal
import subprocess
import tempfile
import time
from contextlib import suppress
from pathlib import Path
from typing import Collection

import database_mariadb_backup as backup
import database_mariadb_relay as relay
from database_decisions import Lineage, Stream
from database_host import (ACCOUNT, AGENT_ACCOUNT, HUNG_SECONDS, Json, NeedsCopy, Record, last_change, live_pid,
                           make_certificate, make_folder, number_of, read, relabel, seconds_left, size_of, stamped,
                           succeeds, wait_until, write)
from database_layouts import FAMILY, MARIADB, OTHER_MYSQL_SERVERS
from database_mariadb_options import FIXED, OPTIONS, read_options
from understudy.commands import ENVIRONMENT, Failure, run

SERVER = Path("/usr/sbin/mariadbd")
RETIRED = Path(MARIADB.included.format("left-cluster"))
LOGIN = Path(MARIADB.login.format("understudy-replication"))
AGENT_LOGIN = Path(MARIADB.login.format("understudy-agent"))
CERTIFICATE = LOGIN.with_name("understudy.pem")
INIT_FILE = MARIADB.runtime / "understudy-init.sql"
# The server's defaults must not reach the agent's sessions.
SESSION = "set sql_mode = '', autocommit = 1, max_statement_time = 0, sql_select_limit = 1000000000, sql_big_selects = 1;"
# A standby that answers later loses its grant. This includes a TLS handshake, and counts towards the asynchronous limit.
PROBE_SECONDS = 4
LOG_IS_GONE = "1236"
# At max_connections, monitor and survey share the one connection that is reserved for administrators.
BUSY_RETRIES = 60
# An evicted node has 90 s for its whole clean-up.
RECOVERY_SECONDS = 40
# The flags of a binary log's first event. The lowest bit is set until the server closes the log.
LOG_FLAGS_AT = 21


def position_of(file: str, offset: str | int) -> int:
    return (int(file.rpartition(".")[2] or 0) << 40) + int(offset)


def sequences(state: str) -> dict[str, int]:
    """The last sequence number of each domain and server in a list of GTIDs."""
    return {origin: int(number) for origin, number in re.findall(r"(\d+-\d+)-(\d+)", state)}


def create_user(user: str, password: str, terms: str = "") -> str:
    """A password policy would refuse the hash, which keeps the password out of the logs."""
    digest = hashlib.sha1(hashlib.sha1(password.encode()).digest()).hexdigest().upper()
    return ("set @strict = @@strict_password_validation;\nset global strict_password_validation = 0;\n"
            f"create or replace user {user} identified by password '*{digest}' {terms} password expire never;\n"
            "set global strict_password_validation = @strict;\n")


class MariaDB:
    # It waits for only one standby.
    MAX_COPIES = 2

    def __init__(self, settings: Json) -> None:
        self.settings = settings
        self.data = Path(settings["data"])
        self.runs_events = False

    @staticmethod
    def instances() -> list[str]:
        return ["mariadb"] if any(server.exists() for server in (SERVER, *OTHER_MYSQL_SERVERS)) else []

    @staticmethod
    def find(_instance: str) -> Json | None:
        if not SERVER.exists():
            return None
        text = run(SERVER, "--help", "--verbose", user="mysql")
        values = dict(re.findall(r"(?m)^(datadir|port|pid-file) +(\S.*)$", text))
        version = re.findall(r"Ver (\d+)\.(\d+)", text)[0]
        if tuple(map(int, version)) < (10, 11):
            return None
        return {"version": ".".join(version), "data": values["datadir"].rstrip("/"), "port": int(values["port"]),
                "pidFile": values["pid-file"], "units": ["mariadb"], **({} if FAMILY == "debian" else {"layout": FAMILY})}

    def source(self, node: str) -> list[str]:
        pin = self.pin_of(node)
        return [f"--defaults-file={LOGIN}", f"--host={self.settings['nodes'][node]}", f"--port={self.settings['port']}",
                *([f"--ssl-ca={pin}", "--ssl-verify-server-cert"] if pin.exists() else [])]

    def pin_of(self, node: str) -> Path:
        return LOGIN.with_name(f"understudy-peer-{node}.crt")

    def pin(self, node: str, certificate: str) -> None:
        """An empty one: that node has a certificate of its administrator's, which need not name its address."""
        file = self.pin_of(node)
        if not certificate:
            file.unlink(missing_ok=True)
        elif not file.exists() or read(file) != certificate:
            write(file, certificate, "mysql")

    def renew_certificate(self) -> str:
        """Of a running server: the certificate by which its peers verify it. It must name the address that they use."""
        if self.sql("select @@ssl_cert") != str(CERTIFICATE):
            return ""
        address = self.settings["nodes"][self.settings["node"]]
        if not CERTIFICATE.exists() or "does match" not in run("openssl", "x509", "-in", CERTIFICATE, "-noout", "-checkip", address,
                                                               may_fail=True):
            CERTIFICATE.unlink(missing_ok=True)
            make_certificate(CERTIFICATE, "mysql", address)
        self.sql("flush local ssl")
        return run("openssl", "x509", "-in", CERTIFICATE)

    def listened(self) -> list[str]:
        """Without the agent's own file."""
        values = [each.value for each in read_options(self.settings["version"])
                  if each.name == "bind_address" and each.file != str(OPTIONS)]
        return re.split(r"[, ]+", ["*", *values][-1])

    def option(self, name: str, default: str = "") -> str:
        return {entry.name: entry.value for entry in read_options(self.settings["version"])}.get(name, default)

    def login(self) -> list[str]:
        """root, until the agent has its account."""
        if AGENT_LOGIN.exists():
            # TLS protects nothing on a local socket, and costs more than the query.
            return [f"--defaults-file={AGENT_LOGIN}", "--skip-ssl"]
        return [f"--socket={self.option('socket', MARIADB.socket)}"]

    def sql(self, text: str, node: str | None = None, timeout: float | None = 20, form: str = "-N",
            retries: int = BUSY_RETRIES) -> str:
        try:
            return run("mariadb", *(self.source(node) if node else self.login()), "-B", form, "--connect-timeout=10",
                       "--default-character-set=utf8mb4", text=SESSION + text, timeout=timeout)
        except Failure as failure:
            if not node and AGENT_LOGIN.exists() and re.search(r"ERROR (1045|1698|4151) \(\w+\):", str(failure)):
                # The account was dropped or locked. `keep_login` or the next start makes it again.
                AGENT_LOGIN.unlink(missing_ok=True)
                return self.sql(text, None, timeout, form)
            if not node and retries and re.search(r"^ERROR 1040 |verified: 1040 - ", str(failure)):
                time.sleep(0.5)
                return self.sql(text, None, timeout, form, retries - 1)
            # The client repeats the failed statement, which can contain the password.
            raise Failure(re.sub(r"^.*-{14} ", "", str(failure))) from None

    def row(self, text: str, node: str | None = None, timeout: float = 20) -> dict[str, str]:
        return dict(re.findall(r"(?m)^ *(\w+): ?(.*)$", self.sql(text, node, timeout, "--vertical")))

    def pid(self) -> int | None:
        """SUSE's unit starts the server by its old name."""
        file = self.data / self.settings["pidFile"]
        return live_pid(file, "mariadbd") or (live_pid(file, "bin/mysqld\0") if FAMILY == "suse" else None)

    def has_data(self) -> bool:
        return (self.data / "mysql").exists()

    def is_ready(self) -> bool:
        return bool(self.pid()) and succeeds(lambda: run("mariadb-admin", *self.login(), "ping"))

    def new_agent_account(self) -> tuple[str, str]:
        """The statements that make it on this node alone, and its login file."""
        password, user = os.urandom(16).hex(), f"{AGENT_ACCOUNT}@localhost"
        return (f"set sql_log_bin = 0;\n{create_user(user, password)}grant all on *.* to {user} with grant option;\n",
                f"[client]\nuser={AGENT_ACCOUNT}\npassword={password}\n"
                f"socket={self.option('socket', MARIADB.socket)}\n")

    def keep_login(self) -> None:
        """For a server that an earlier release has started."""
        if not AGENT_LOGIN.exists():
            statements, login = self.new_agent_account()
            self.sql(f"set lock_wait_timeout = 1; {statements}", timeout=5)
            write(AGENT_LOGIN, login)

    def tend(self, is_primary: bool) -> None:
        """After the queries of a monitor."""
        if not is_primary and self.runs_events:
            self.sql("set global event_scheduler = off")

    def launch(self, *options: str, seconds: float | None = None) -> None:
        run("install", "-d", "-omysql", MARIADB.runtime)
        relabel(MARIADB.runtime)
        if "node" in self.settings:
            # This needs no login, so it works whatever was done to root, and on a new copy.
            statements, login = self.new_agent_account()
            theirs = read(self.data / file) if (file := self.option("init_file")) else ""
            write(INIT_FILE, statements + theirs, "mysql")
            write(AGENT_LOGIN, login)
            options = (*options, f"--init-file={INIT_FILE}")
        if self.option("event_scheduler").lower() != "disabled":
            options = (*options, "--event-scheduler=OFF")
        server = subprocess.Popen(["systemd-cat", "--identifier=mariadbd", SERVER, "--user=mysql", *options],
                                  stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL,
                                  env=ENVIRONMENT, start_new_session=True)
        # MariaDB writes this file only after its recovery, and a stop must find it before.
        write(self.data / self.settings["pidFile"], f"{server.pid}\n", "mysql")
        if not wait_until(lambda: server.poll() is not None or self.is_ready(), seconds or seconds_left()):
            raise Failure("MariaDB is still recovering: raise the start timeout of the resource")
        INIT_FILE.unlink(missing_ok=True)
        if server.poll() is not None:
            log = self.option("log_error")
            raise Failure(f"MariaDB does not start: see {log if log.startswith('/') else 'journalctl -t mariadbd'}")

    def await_start(self) -> None:
        wait_until(lambda: not self.pid() or self.is_ready(), seconds_left())

    def launch_unreachable(self) -> None:
        self.launch("--skip-networking")

    def start(self, is_superseded: bool) -> None:
        if not self.has_data():
            raise Failure(f"{self.data} has no database")
        # With these options, crash recovery drops the last transactions, which saves a new copy. Some of them were
        # acknowledged, so it is safe only if a node that had them has taken over.
        recovery = ["--init-rpl-role=SLAVE", "--rpl-semi-sync-slave-enabled"]
        self.launch("--read-only", "--skip-slave-start", "--skip-relay-log-recovery", "--skip-rpl-semi-sync-master-enabled",
                    # Each start reads the whole current relay log.
                    "--max-relay-log-size=16M",
                    *(recovery if is_superseded else ["--init-rpl-role=MASTER", "--skip-rpl-semi-sync-slave-enabled"]))
        succeeds(lambda: relay.resume(self))

    def stop(self) -> None:
        if self.pid() and succeeds(lambda: self.sql("shutdown wait for all slaves", timeout=min(20, seconds_left() / 4))):
            # The socket closes at once. Connections stay while it waits for a standby, and then it writes its buffers.
            if wait_until(lambda: not self.has_connections(), min(2 * HUNG_SECONDS, seconds_left() / 2)):
                wait_until(lambda: not self.pid(), seconds_left() * 0.8)
        for how in (signal.SIGTERM, signal.SIGKILL):
            if pid := self.pid():
                with suppress(ProcessLookupError):
                    os.kill(pid, how)
                wait_until(lambda: not self.pid(), min(HUNG_SECONDS, seconds_left() / 2))
        if self.pid():
            raise Failure("MariaDB does not stop")

    def has_connections(self) -> bool:
        return f"pid={self.pid()}," in run("ss", "-Hntp", f"sport = :{self.settings['port']}", may_fail=True)

    def status(self) -> Json:
        # SHOW MASTER STATUS would hang while commits wait for a standby.
        value = "(select variable_value from information_schema.global_status where variable_name = 'binlog_snapshot_{0}') {0}"
        row = self.row(f"select @@read_only ro, @@gtid_binlog_pos gtid, @@event_scheduler events, {value.format('file')}, "
                       f"{value.format('position')}; show slave status")
        self.runs_events = row["events"] == "ON"
        return {"isPrimary": row["ro"] in ("0", "OFF"), "streams": self.streams(row), "timeline": row["gtid"],
                "position": position_of(row["file"], row["position"]),
                "progress": sum(sequences(row["gtid"]).values()),
                "conflicts": int(row.get("Last_SQL_Errno", "0") != "0")}

    def lineage(self, node: str | None = None) -> Lineage:
        """MariaDB has no identifier. Each promotion has a server id of its own, which serves as one."""
        return {"id": None, "marks": sequences(self.sql("select @@gtid_binlog_state", node))}

    def latest(self, lineage: Lineage, generations: list[int]) -> Lineage:
        """The last GTID that a primary wrote in each domain. It can be of an earlier generation than the last."""
        written = [(mark, origin) for origin, mark in lineage["marks"].items() if int(origin.split("-")[1]) in generations]
        last = {origin.split("-")[0]: (origin, mark) for mark, origin in sorted(written)}
        return {"id": None, "marks": dict(last.values())}

    def log_time(self) -> int | None:
        return last_change(self.data.glob("understudy-bin.*[0-9]"))

    def files_to_read(self) -> list[Path]:
        return list(self.data.glob("understudy-bin.*[0-9]"))[:1]

    @staticmethod
    def streams(row: dict[str, str]) -> bool:
        return row.get("Slave_IO_Running") == row.get("Slave_SQL_Running") == "Yes" and row["Master_Log_File"] != ""

    def standbys(self, position: int, peers: list[str]) -> dict[str, Stream]:
        logs = {position_of(file.name, 0): file.stat().st_size for file in self.data.glob("understudy-bin.*[0-9]")}
        found = dict.fromkeys(peers, Stream(None, None, False, None, sum(logs.values())))
        own = self.row("show status like 'Rpl_semi_sync_master_status'; select count(*) senders "
                       f"from information_schema.processlist where user = '{ACCOUNT}' and command = 'Binlog Dump'")
        for node in peers if own["senders"] != "0" else []:
            with suppress(Failure):
                row = self.row("show slave status; show status like 'Rpl_semi_sync_slave_status'", node, PROBE_SECONDS)
                if self.streams(row):
                    received = position_of(row["Master_Log_File"], row["Read_Master_Log_Pos"])
                    applied = position_of(row["Relay_Master_Log_File"], row["Exec_Master_Log_Pos"])
                    lag = sum(max(0, min(position, at + size) - max(applied, at)) for at, size in logs.items())
                    found[node] = Stream(received, applied, own["Value"] == row["Value"] == "ON", lag, sum(logs.values()))
        return found

    def wait_for(self, nodes: list[str]) -> None:
        wanted = str(int(bool(nodes)))
        if self.sql("select @@rpl_semi_sync_master_enabled") != wanted:
            self.sql(f"set global rpl_semi_sync_master_enabled = {wanted}")

    def apply_received(self, is_forced: bool) -> None:
        try:
            relay.apply(self, ends_sessions=True)
        except relay.Conflict:
            if not is_forced:
                raise
            kept = Path(stamped(f"{self.data}.diverged"))
            kept.mkdir(mode=0o700)
            for file in self.data.glob("understudy-relay.*"):
                shutil.copy(file, kept)

    def promote(self, generation: int) -> None:
        # Crash recovery can drop a transaction that the standby has. A new server id keeps its GTID from being reused.
        self.sql(f"stop slave; reset slave all; set global server_id = {generation}; set global read_only = 0",
                 timeout=seconds_left())

    def release_log(self) -> None:
        self.sql("flush local binary logs")
        self.sql(f"do sleep(2); purge binary logs to '{self.row('show master status')['File']}'")

    def greet(self, primary: str) -> None:
        self.sql("do 0", primary)

    def size(self, node: str | None) -> int:
        if not node:
            return backup.size_of_files(self.data)
        return int(self.sql("select sum(data_length + index_length) from information_schema.tables", node, None))

    def prepare_rewind(self, _primary: str) -> None:
        raise NeedsCopy("this node has transactions that the primary lacks")

    rewind = prepare_rewind

    def follow(self, primary: str) -> None:
        if not self.pid():
            self.start(False)
        # The primary can fail before it has sent these transactions again.
        with suppress(relay.Conflict):
            relay.apply(self, ends_sessions=False)
        uses_tls = self.settings.get("requiresTls") or self.sql("select @@have_ssl", primary) == "YES"
        pin = self.pin_of(primary)
        # From 11.4 on, MariaDB also verifies without a pin, by the password.
        trust = f"master_ssl_ca = '{pin}', master_ssl_verify_server_cert = 1" if pin.exists() else "master_ssl_ca = ''"
        self.sql(f"""stop slave; reset slave all; set global gtid_slave_pos = @@gtid_binlog_pos;
          set global rpl_semi_sync_slave_enabled = 1;
          change master to master_host = '{self.settings['nodes'][primary]}', master_port = {self.settings['port']},
            master_user = '{ACCOUNT}', master_password = '{self.settings['password']}', master_ssl = {int(uses_tls)},
            {trust}, master_use_gtid = slave_pos, master_connect_retry = 1, master_delay = 0; start slave""", timeout=None)

    def why_stalled(self, _primary: str) -> Failure:
        row = self.row("show slave status")
        if row.get("Last_SQL_Errno", "0") != "0":
            # Its text can quote rows and passwords.
            return NeedsCopy(f"replication stopped with error {row['Last_SQL_Errno']}")
        kind = NeedsCopy if row.get("Last_IO_Errno") == LOG_IS_GONE else Failure
        return kind(f"replication does not start: {row.get('Last_IO_Error', '')}")

    def check_copy(self, primary: str, primary_sends: bool) -> int:
        """Wrong options show before the old data is moved. Returns the room that it needs, with a dump if it takes one."""
        run(SERVER, "--help", "--verbose", user="mysql")
        if not (primary_sends and backup.is_installed()):
            return self.size(primary) * 2
        # The primary's statistics leave out the free space within its files, which an earlier copy has too.
        return max(self.size(primary), self.size(None) if self.log_time() else 0)

    def copied_bytes(self, _progress: Record) -> int:
        return size_of(self.data)

    def leave_folder(self) -> None:
        """The data folder has no settings."""

    def settle_folder(self) -> None:
        """After the data folder got other contents."""
        relabel(self.data)

    def delete(self, folder: Path) -> None:
        if folder.exists():
            shutil.rmtree(folder)

    def load_dump(self, primary: str) -> str:
        """For nodes of earlier releases, which lack mariadb-backup. Returns the GTID position."""
        with tempfile.TemporaryFile(dir=self.data.parent) as dump:
            run("mariadb-dump", *self.source(primary), "--all-databases", "--single-transaction", "--master-data",
                "--gtid", "--routines", "--events", "--hex-blob", "--max-allowed-packet=1G", "--dump-history",
                stdout=dump, timeout=None)
            self.make_empty()
            self.start(False)
            self.sql("reset master")
            dump.seek(0)
            run("mariadb", *self.login(), "--init-command=set sql_log_bin = 0", "--max-allowed-packet=1G",
                stdin=dump, timeout=None)
        # The restart reads the copied accounts, and makes the agent's again.
        self.stop()
        self.start(False)
        return self.sql("select @@gtid_slave_pos")

    def copy(self, primary: str, progress: Record, primary_sends: bool) -> None:
        if primary_sends and backup.is_installed():
            file, offset = backup.receive(self.settings, primary, progress)
            # The GTID that mariadb-backup records ignores what the primary wrote under an earlier server id.
            last = self.sql(f"select binlog_gtid_pos(0x{file.encode().hex()}, {offset})", primary, None)
            if last == "NULL":
                raise Failure(f"the primary deleted {file} during the copy")
            self.start(False)
        else:
            last = self.load_dump(primary)
        # The history before the copy tells later whether another node has diverged.
        ends = {origin.split("-")[0]: number for origin, number in sequences(last).items()}
        earlier = [f"{origin}-{number}" for origin, number
                   in sequences(self.sql("select @@gtid_binlog_state", primary)).items()
                   if number < ends.get(origin.split("-")[0], 0)]
        self.sql(f"reset master; set global gtid_binlog_state = '{','.join([*earlier, last])}'")

    def make_empty(self) -> None:
        options = ["--user=mysql", "--skip-test-db", "--skip-name-resolve"]
        if FAMILY != "debian":
            make_folder(self.data, "mysql", MARIADB.data_mode)
            # Without --rpm, it changes the owner and mode of the package's PAM helper.
            options += ["--rpm", f"--datadir={self.data}"]
        run("mariadb-install-db", *options, timeout=None)

    def is_retired(self) -> bool:
        return RETIRED.exists()

    def set_retired(self, is_retired: bool) -> None:
        if is_retired:
            write(RETIRED, "# This node has left its cluster. To write here, delete this file.\n[mariadbd]\nread_only = 1\n")
            RETIRED.chmod(0o644)
        else:
            RETIRED.unlink(missing_ok=True)

    def install(self) -> None:
        tls = "ssl\n" if self.settings.get("requiresTls") else ""
        write(LOGIN, f"[client]\nuser={ACCOUNT}\npassword={self.settings['password']}\n{tls}")
        options: Json = {**FIXED, "server_id": number_of(self.settings, self.settings["node"]) + 1}
        if self.settings.get("offersTls") and self.option("ssl_cert") in ("", str(CERTIFICATE)):
            make_certificate(CERTIFICATE, "mysql", self.settings["nodes"][self.settings["node"]])
            options.update(ssl_cert=CERTIFICATE, ssl_key=CERTIFICATE)
        write(OPTIONS, "[mariadbd]\n" + "".join(f"{name} = {value}\n" for name, value in options.items()))
        OPTIONS.chmod(0o644)

    def make_account(self, is_logged: bool = True) -> None:
        for address in self.settings["nodes"].values():
            user = create_user(f"{ACCOUNT}@`{address}`", self.settings["password"],
                               "require ssl" if self.settings.get("requiresTls") else "")
            self.sql(f"""set sql_log_bin = {int(is_logged)}; {user}
              grant replication slave, slave monitor, binlog monitor, reload, select, show view, event, trigger
                on *.* to {ACCOUNT}@`{address}`""")

    def limit_access(self, _is_primary: bool) -> None:
        """Each node keeps its own accounts: a logged statement could wait for the standby that needs the account."""
        self.make_account(is_logged=False)
        self.drop_members(kept=set(self.settings["nodes"].values()))

    def mark_standby(self) -> None:
        """Its option file already makes every start read-only."""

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
        files = [LOGIN, AGENT_LOGIN, CERTIFICATE, *LOGIN.parent.glob("understudy-peer-*.crt"), *self.data.glob("understudy-relay.*"),
                 self.data / "master.info", self.data / "relay-log.info"]
        if self.has_crashed():
            write(OPTIONS, "# For crash recovery. Delete this file after MariaDB has started and stopped once.\n"
                           "[mariadbd]\nlog_bin = understudy-bin\n")
            OPTIONS.chmod(0o644)
        else:
            files += [OPTIONS, *self.data.glob("understudy-bin.*")]
        for file in files:
            file.unlink(missing_ok=True)

    def drop_account(self) -> None:
        """The server ends with the agent's account, because no login may be left to stop it."""
        self.drop_members(kept=())
        self.sql(f"set sql_log_bin = 0; drop user if exists {AGENT_ACCOUNT}@localhost; shutdown")
        wait_until(lambda: not self.pid(), seconds_left())

    def drop_members(self, kept: Collection[str]) -> None:
        for address in self.sql(f"select host from mysql.user where user = '{ACCOUNT}'").split():
            if address not in kept:
                self.sql(f"set sql_log_bin = 0; drop user {ACCOUNT}@`{address}`; kill user {ACCOUNT}@`{address}`")
