"""Every page of the real window, on an X display."""

import os
import queue
import statistics
import subprocess
import threading
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

from program import Cost, Device, environment

# The names that the palette finds.
PAGES = ("Collect", "Discuss", "Result", "Plan", "My answers", "Home")
TURNS_OF_WHEEL = 12


@dataclass(frozen=True)
class Frames:
    """Milliseconds that the code of a page takes for a frame. Painting isn't included."""

    opening: float
    scrolling: float


def xdotool(*args: object) -> None:
    subprocess.run(["xdotool", *map(str, args)], check=True, stdout=subprocess.DEVNULL)


class Window:
    def __init__(self, device: Device) -> None:
        variables = environment(device.folder) | {"MUSTER_COUNT_FRAMES": "1"}
        self.began = time.monotonic()
        self.process = subprocess.Popen(device.command("--verbose"), cwd=device.folder, env=variables, stderr=subprocess.PIPE, text=True)
        self.lines: queue.Queue[str] = queue.Queue()
        threading.Thread(target=lambda: [self.lines.put(it) for it in self.process.stderr or ()], daemon=True).start()

    def close(self) -> None:
        self.process.kill()
        self.process.wait()

    def wait_for(self, text: str) -> str:
        while text not in (line := self.lines.get(timeout=300)):
            pass
        return line

    def read_frames(self) -> list[list[str]]:
        """Returns the page and the microseconds of the next frames, once no more follow."""
        lines = [self.wait_for("frame ")]
        try:
            while True:
                lines.append(self.lines.get(timeout=0.6))
        except queue.Empty:
            return [it.split()[2:] for it in lines if it.startswith("frame ")]

    def cost(self) -> Cost:
        process = Path(f"/proc/{self.process.pid}")
        ticks = sum(map(int, (process / "stat").read_text().rpartition(")")[2].split()[11:13]))
        kilobytes = int((process / "status").read_text().split("VmHWM:")[1].split()[0])
        return Cost(time.monotonic() - self.began, ticks / os.sysconf("SC_CLK_TCK"), kilobytes * 1024 / 1e6)

    def start(self) -> Cost:
        """Returns the cost until the first frame after an organisation was opened."""
        self.wait_for("a workspace was opened")
        self.wait_for("frame ")
        return self.cost()

    def choose(self, name: str) -> list[list[str]]:
        """Opens an entry of the palette, and returns the frames that follow."""
        for keys in (("key", "ctrl+k"), ("type", name)):
            xdotool(*keys)
            self.read_frames()
        xdotool("key", "Return")
        return self.read_frames()

    def visit_pages(self, organisation: str | None) -> Iterator[tuple[str, Frames]]:
        """With several organisations the window starts in none, so `organisation` names one."""
        xdotool("search", "--sync", "--onlyvisible", "--name", "Muster", "windowfocus", "--sync", "mousemove", 700, 400)
        self.read_frames()
        if organisation:
            self.choose(organisation)
        for page in PAGES:
            opening = self.choose(page)
            xdotool("click", "--repeat", TURNS_OF_WHEEL, "--delay", 60, 5)
            scrolling = self.read_frames()
            shown = {name for name, _ in scrolling}
            assert shown == {page.replace("My answers", "Answer")}, f"{shown} instead of {page}"
            yield page, Frames(max(int(it) for _, it in opening) / 1e3, statistics.median(int(it) for _, it in scrolling) / 1e3)
