"""Queries a PostgreSQL that refuses the first connections in German, and has a free one whenever the agent probes it."""
import sys

from database_postgresql import PostgreSQL
from understudy.commands import Failure


class Crowded(PostgreSQL):
    refusals = int(sys.argv[1])

    def lock_file(self) -> list[str]:
        return ["1", "/nonexistent", "0", "5432", "/nonexistent", "", "", "ready"]

    def pid(self) -> int:
        return 1

    def tool(self, *_arguments: object, **_options: object) -> str:
        self.refusals -= 1
        if self.refusals >= 0:
            raise Failure("connection to server on socket failed: FATAL:  tut mir leid, schon zu viele Verbindungen")
        return "answered"


print(Crowded({"data": "/nonexistent", "version": 15, "node": "alpha"}).sql("select 1"))
