"""Runs a built Muster, and measures what that costs."""

import json
import os
import shutil
import statistics
import subprocess
import tempfile
import time
from collections.abc import Iterable, Sequence
from dataclasses import astuple, dataclass
from pathlib import Path
from typing import Any


@dataclass(frozen=True)
class Cost:
    seconds: float
    processor_seconds: float
    megabytes: float

    @staticmethod
    def median(costs: Iterable["Cost"]) -> "Cost":
        return Cost(*map(statistics.median, zip(*map(astuple, costs), strict=True)))


class Failed(Exception):
    """A command has ended with an error."""


def environment(home: Path) -> dict[str, str]:
    """Keeps a program away from the user's files, their keychain and the public relays."""
    kept = {name: os.environ[name] for name in ("PATH", "DISPLAY", "XAUTHORITY") if name in os.environ}
    own = {"HOME": str(home), "DBUS_SESSION_BUS_ADDRESS": "unix:path=/dev/null", "MUSTER_NO_PUBLIC_RELAYS": "1"}
    return kept | own | {"MUSTER_LANGUAGE": "en"}


def measure(command: Sequence[str | Path], folder: Path) -> tuple[Cost, str]:
    """Runs a command in `folder`. Returns its cost, with that of its children, and its output."""
    with tempfile.NamedTemporaryFile("r") as usage:
        # The peak memory that Python gets for a child includes Python's own.
        timed = ["time", "--format=%U %S %M", f"--output={usage.name}", *command]
        start = time.monotonic()
        done = subprocess.run(
            timed, cwd=folder, env=environment(folder), stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False
        )
        seconds = time.monotonic() - start
        if done.returncode != 0:
            raise Failed(f"{' '.join(map(str, command[:9]))}: {done.stderr[-600:]}")
        user, system, kilobytes = map(float, usage.read().split())
    return Cost(seconds, user + system, kilobytes * 1024 / 1e6), done.stdout


def copy_folder(source: Path, target: Path) -> None:
    """Copies a folder. Muster never changes an attached file in place, so those are only linked."""

    def copy_file(old: str, new: str) -> None:
        is_attached = Path(old).parent.name == "files"
        (os.link if is_attached else shutil.copy2)(old, new)

    shutil.rmtree(target, ignore_errors=True)
    shutil.copytree(source, target, copy_function=copy_file)
    os.sync()


@dataclass(frozen=True)
class Device:
    """A program in a folder, which has its data directory and the files of its commands."""

    program: Path
    folder: Path
    data: str = "data"
    options: tuple[str, ...] = ("--offline",)

    def command(self, *args: object) -> list[str]:
        return [str(self.program), "--data-dir", self.data, *self.options, *map(str, args)]

    def cost(self, *args: object) -> Cost:
        return measure(self.command(*args), self.folder)[0]

    def run(self, *args: object) -> str:
        return measure(self.command(*args), self.folder)[1]

    def read(self, *args: object) -> Any:
        return json.loads(self.run(*args, "--json"))
