"""Runs one action in a new interpreter. Arguments: the resource agent's path and the action."""
import os
import sys

sys.path.insert(0, os.path.dirname(sys.argv.pop(0)))

from understudy.ocf import Action, Parameter, metadata

PARAMETERS = [
    Parameter("engine", "Database engine", "postgresql or mariadb", required=True),
    Parameter("mode", "Replication mode", "synchronous: a failover loses nothing. asynchronous: it can lose the last writes.",
              reloadable=True, default="synchronous"),
]
ACTIONS = [Action("start", 3600), Action("stop", 900), Action("promote", 3600), Action("demote", 3600),
           Action("monitor", 60, 2, "Promoted"), Action("monitor", 60, 3, "Unpromoted"), Action("notify", 60),
           Action("reload-agent", 20)]
ABOUT = "A database that was set up with New Replicated Database."

action = "".join(sys.argv[1:2])
os.chdir("/")
if action == "meta-data":
    print(metadata("database", "Replicated database", ABOUT, PARAMETERS, ACTIONS))
else:
    # First, because it records which files are being loaded.
    import database_fork_server as fork_server
    from database_actions import main

    if action == "fork-server":
        sys.exit(fork_server.serve(main))
    outcome = main(action)
    fork_server.start_after(action, outcome)
    sys.exit(outcome)
