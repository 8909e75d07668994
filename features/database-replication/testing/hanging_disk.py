"""Reads a file, or a pipe without a writer as a disk that hangs, with a deadline of one second. Usage: hanging_disk.py file|pipe ACTION"""
import os
import sys
import tempfile
from contextlib import suppress
from pathlib import Path

import database_disk
from database_host import wait_until

database_disk.HANG_SECONDS = 1
with tempfile.TemporaryDirectory() as folder:
    record, data = Path(folder, "record"), Path(folder, "data")
    os.mkfifo(data) if sys.argv[1] == "pipe" else data.write_text("data")
    try:
        database_disk.check_disk(record, lambda: [Path(folder, "missing"), data])
        if sys.argv[2] == "stop":
            database_disk.await_disk(record)
        else:
            wait_until(lambda: database_disk.check_disk(record, lambda: [data]), 2)
    finally:
        with suppress(OSError):
            os.close(os.open(data, os.O_WRONLY | os.O_NONBLOCK))
