#!/usr/bin/env python3
"""Times every command and page on small and large inputs, and prints the table of docs/benchmark.md.

It needs Linux, GNU time, Xvfb, xdotool and LibreOffice. `tests/bench/run.sh` builds the programs and starts it.
A figure is the median of three runs, in which the releases take turns. It fails if the help lists a command that it lacks.
`cargo bench -p muster-model -p muster-formats` times single functions of scoring, documents and imports.
"""

import argparse
import csv
import math
import shutil
import statistics
import sys
import tempfile
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import astuple, dataclass, field
from pathlib import Path

import commands
import inputs
from pages import Frames, Window
from program import Cost, Device, copy_folder, measure

# A ratio of smaller figures says more about the clock than about Muster.
LEAST_SECONDS = 0.05
PREVIOUS, CURRENT = "previous", "current"
# A description, a ratio, and the highest ratio that is allowed.
Row = tuple[str, float, float]


@dataclass
class Results:
    """Costs by release, input and command. Frames by input and page. Bytes by input."""

    costs: dict[tuple[str, str, str], Cost] = field(default_factory=dict)
    frames: dict[tuple[str, str], Frames] = field(default_factory=dict)
    emails: dict[str, tuple[int, int]] = field(default_factory=dict)
    failures: list[str] = field(default_factory=list)

    def compare(self, name: str, release: str, other: str) -> Iterator[tuple[float, str]]:
        """Yields each command's processor time with the input `name`, relative to that of `release` with `other`."""
        for (it, its_input, line), cost in self.costs.items():
            base = self.costs.get((release, other, line))
            if (it, its_input) == (CURRENT, name) and base:
                yield cost.processor_seconds / max(base.processor_seconds, LEAST_SECONDS), f"`{line}`, {name}"


def time_commands(results: Results, name: str, built: Path, programs: dict[str, Path], runs: int) -> None:
    """Plays the script with each release in turn, so that a disturbance hits both."""
    folder = built.with_name("played")
    samples: dict[tuple[str, str, str], list[Cost]] = defaultdict(list)
    for _ in range(runs):
        for release, program in programs.items():
            device = Device(program, folder)
            copy_folder(built, folder)
            inputs.in_client(device).run("status")
            samples[release, name, "join, online"].append(commands.join_online(device))
            copy_folder(built, folder)
            for line, cost in commands.play(device):
                if isinstance(cost, Cost):
                    samples[release, name, line].append(cost)
                elif release == CURRENT:
                    results.failures.append(f"{name}: {cost}")
    results.costs |= {key: Cost.median(costs) for key, costs in samples.items()}
    results.emails[name] = (next(folder.glob("email/*.eml")).stat().st_size, (folder / "needed.muster-bundle").stat().st_size)
    if name == "small":
        results.costs[CURRENT, name, "a sync file past its limit"] = Cost(commands.refuse_large_file(device), 0, 0)


def time_pages(results: Results, name: str, built: Path, programs: dict[str, Path]) -> None:
    for release, program in programs.items():
        device = Device(program, built.with_name("shown"))
        copy_folder(built, device.folder)
        client = inputs.in_client(device)
        client.run("review", "end", "--yes")
        window = Window(client)
        try:
            results.costs[release, name, "the window's start"] = window.start()
            # Only this release prints the time of a frame.
            if release == CURRENT:
                organisation = "Client 1" if len(device.read("org", "list")["workspaces"]) > 1 else None
                results.frames |= {(name, page): frames for page, frames in window.visit_pages(organisation)}
        finally:
            window.close()


def compare_with_others(options: argparse.Namespace, place: Path) -> Iterator[Row]:
    """Times one review of 50 people and 356 questions beside LibreOffice and Automerge."""
    device = Device(options.program, place / "c2m2")
    inputs.build(device, inputs.Shape(people=50, framework="c2m2-2"))
    inputs.in_client(device).run("review", "end", "--yes")
    office = ["soffice", "--headless", "--convert-to"]
    measure([*office, "xlsx", "answers.csv"], device.folder)
    # Without a display, LibreOffice opens a file only to convert it. CSV is the least work.
    opened = Cost.median(measure([*office, "csv", "--outdir", "opened", "answers.xlsx"], device.folder)[0] for _ in range(5))
    result = Cost.median(device.cost("result") for _ in range(5))
    yield "`muster result` for 50 × 356, against LibreOffice opening these answers", result.seconds / opened.seconds, 0.1

    def milliseconds(*args: str) -> float:
        return statistics.median(float(measure([options.start, *args], place)[1]) for _ in range(9))

    measure([options.start, "make", "series"], place)
    yield "A start with that review, against Automerge alone", milliseconds("start", "series") / milliseconds("automerge"), 3.5


def budget_rows(results: Results, large: list[str]) -> Iterator[Row]:
    def worst(subject: str, ratios: list[tuple[float, str]], budget: float) -> Iterator[Row]:
        if ratios:
            ratio, where = max(ratios)
            yield f"{subject} ({where})", ratio, budget

    frames = [(it.scrolling / results.frames["small", page].scrolling, f"{page}, {name}") for (name, page), it in results.frames.items()]
    yield from worst("A frame with a large input, against a small one", frames, 1.5)
    emails = [(size / max(1e6, 2 * lacks + 1e5), name) for name, (size, lacks) in results.emails.items()]
    yield from worst("An email, against 1 MB or twice what its reader lacks plus 100 kB", emails, 1)
    files = [it for it in commands.LINES if "all.muster-bundle" in it or "ben.muster-" in it or "package.zip" in it]
    peaks = [(results.costs.get((CURRENT, "attachments", it)), results.costs.get((CURRENT, "small", it)), it) for it in files]
    memory = [(full.megabytes / empty.megabytes, f"`{it}`") for full, empty, it in peaks if full and empty]
    yield from worst("Peak memory for a sync file or package with attachments, against none", memory, 2)
    yield from worst("A command with ten times the input", [it for name in large for it in results.compare(name, CURRENT, f"{name}/10")], 11)
    old = [(cost.processor_seconds, name, line) for (it, name, line), cost in results.costs.items() if it == PREVIOUS and name in large]
    for seconds, name, line in sorted(old, reverse=True)[:3]:
        now = results.costs.get((CURRENT, name, line))
        yield f"`{line}`, {name}, against the previous release", now.processor_seconds / seconds if now else math.inf, 1 / 3
    yield from worst("Anything else, against the previous release", [it for name in ["small", *large] for it in results.compare(name, PREVIOUS, name)], 1)


def print_results(results: Results, rows: list[Row]) -> None:
    print("| The worst case | Ratio | Budget |\n|---|---|---|")
    for description, ratio, budget in rows:
        mark = "**" if ratio > budget else ""
        print(f"| {description} | {mark}{ratio:.2f}{mark} | {budget:.3g} |")
    print("\n| The longest waits | Input | Seconds | Processor seconds | Peak MB |\n|---|---|---|---|---|")
    own = [(cost.seconds, name, line, cost) for (release, name, line), cost in results.costs.items() if release == CURRENT]
    for seconds, name, line, cost in sorted(own, key=lambda it: -it[0])[:10]:
        print(f"| `{line}` | {name} | {seconds:.1f} | {cost.processor_seconds:.1f} | {cost.megabytes:.0f} |")


def save_results(results: Results, path: Path) -> None:
    with path.open("w", newline="") as file:
        table = csv.writer(file)
        table.writerow(("release", "input", "command or page", "seconds", "processor seconds", "peak MB", "opening ms", "scrolling ms"))
        table.writerows((*key, *(f"{it:.3f}" for it in astuple(cost))) for key, cost in results.costs.items())
        table.writerows((CURRENT, *key, "", "", "", *astuple(frames)) for key, frames in results.frames.items())


def parse_options() -> argparse.Namespace:
    def path(text: str) -> Path:
        return Path(text).resolve()

    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("inputs", nargs="*", default=list(inputs.LARGE), help="large inputs: " + ", ".join(inputs.LARGE))
    parser.add_argument("--program", type=path, required=True)
    parser.add_argument("--previous", type=path, help="the previous release, which also builds the inputs")
    parser.add_argument("--start", type=path, help="muster-bench, for the comparisons with Automerge and LibreOffice")
    parser.add_argument("--share", type=float, default=1, help="share of the full size of the large inputs")
    parser.add_argument("--runs", type=int, default=3)
    parser.add_argument("--keep", type=path, help="folder that keeps the inputs, for the next run or a profiler")
    parser.add_argument("--out", type=path, default="benchmark.csv", help="file for all figures")
    return parser.parse_args()


def main() -> int:
    options = parse_options()
    programs = ({PREVIOUS: options.previous} if options.previous else {}) | {CURRENT: options.program}
    shapes = {"small": inputs.SMALL}
    for name in options.inputs:
        shapes |= {f"{name}/10": inputs.LARGE[name](options.share / 10), name: inputs.LARGE[name](options.share)}
    results = Results()
    with tempfile.TemporaryDirectory() as temporary:
        place = options.keep or Path(temporary)
        results.failures += [f"not timed: {it}" for it in commands.find_untimed(Device(options.program, Path(temporary)))]
        for name, shape in shapes.items():
            print(f"{name}…", file=sys.stderr)
            built = place / name.replace("/", "-")
            if not built.exists():
                shutil.rmtree(place / "new", ignore_errors=True)
                inputs.build(Device(options.previous or options.program, place / "new"), shape)
                (place / "new").rename(built)
            time_commands(results, name, built, programs, options.runs)
            if "/" not in name:
                time_pages(results, name, built, programs)
            save_results(results, options.out)
        others = list(compare_with_others(options, Path(temporary))) if options.start else []
    print_results(results, [*budget_rows(results, options.inputs), *others])
    for failure in dict.fromkeys(results.failures):
        print(failure, file=sys.stderr)
    return bool(results.failures)


if __name__ == "__main__":
    sys.exit(main())
