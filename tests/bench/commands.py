"""Every command, in the order of a review, so that each finds what it needs."""

import re
import shlex
import subprocess
import time
from collections.abc import Iterator
from dataclasses import replace

from inputs import in_client, scored_questions
from program import Cost, Device, Failed, environment, measure

# `{question}` and `{action}` stand for ids. `NAME>` runs a command on another device.
SCRIPT = """
status
questions
answer {question} 2
send --yes
import answers.csv --accept --yes
member list
member add "Ida Berg, CFO" --dimensions all
member edit "Ida Berg" --name "Ida Falk"
member remove "Ida Falk" --yes
invite Ben --dimensions all --yes --out ben.muster-invite
ben> join ben.muster-invite
ben> export ben.muster-request
member accept ben.muster-request --yes
ben> import ben.muster-bundle
ben> export reply.muster-bundle
import reply.muster-bundle
review edit --title Spring
ask Ben --address ben@example.org --out email
export needed.muster-bundle --for Ben
review end --yes
discuss
agree {question} 2
check {question} 2 --tested "The door was open"
resolve
result
finding list
finding add "The gate stays open"
finding edit 1 --severity critical
finding delete 2 --reason "A duplicate"
action list
action add "Lock the gate"
action edit {action} --status done
action delete {action}
import plan.csv --accept --yes
review finish --yes
review sign --list
review list
report page.pdf
report full.pdf --full
report full.docx --full
report full.md --full
report slides.pptx
report package.zip
export answers.xlsx
export plan.xlsx --plan
export record.json --record
export all.muster-bundle
review correct --reason "A typing error" --yes
review correct --discard --yes
review open Next
ask --out requests
ask --sheets sheets
ask --form limesurvey --out form.txt
review delete Next
review import earlier.csv --date 2020-01-01 --accept --yes
framework list
framework show five-dimensions
framework export five-dimensions own.yaml
framework check own.yaml
framework import catalog.json --dry-run
folder add backup --backup
folder list
folder remove backup
config
verify
doctor
org list
org recovery-code code.txt --yes
new> restore all.muster-bundle --code code.txt --me Ana
member erase "Guest 1" --yes
member hand-over Ben --yes
org continue Successor --yes
org edit --name Renamed
other> init Harbour --me Ana
other> org delete Harbour --yes
util man
"""
# `serve` and `sync` are timed by `join_online`. The others wait for a person, or need two facilitators.
UNTIMED = {"serve", "sync", "demo", "org protect", "review merge"}
LOOPBACK = ("--bind", "127.0.0.1")
GROUPS = ("review", "member", "finding", "action", "framework", "folder", "org")
LINES = SCRIPT.strip().splitlines()


def find_untimed(device: Device) -> set[str]:
    """Returns the commands that the help lists and the script lacks."""
    overview = device.run("--help")
    names = {it.split()[0] for it in re.findall(r"^  ([a-z].*?)  ", overview, re.MULTILINE)}
    names |= {it for line in re.findall(r"^\w+: +([a-z ]+)$", overview, re.MULTILINE) for it in line.split()}
    for group in GROUPS:
        listed = device.run(group, "--help").split("Commands:")[1].split("\n\n")[0]
        names |= {f"{group} {it}" for it in re.findall(r"^  ([a-z-]+) ", listed, re.MULTILINE) if it != "help"}
    timed = [line.split("> ")[-1] + " " for line in LINES]
    return {it for it in names - UNTIMED if not any(line.startswith(it + " ") for line in timed)}


def play(device: Device) -> Iterator[tuple[str, Cost | Failed]]:
    """Runs the script once. The first start of a newer release migrates the data, and isn't timed."""
    client = in_client(device)
    questions = scored_questions(client)
    rows = "".join(f"{it['id']},{it['levels'][0]['label']}\n" for it in questions)
    (device.folder / "earlier.csv").write_text("question,level\n" + rows)
    ids = {"question": questions[-1]["id"], "action": client.read("action", "list")["actions"][0]["id"]}
    (device.folder / "backup").mkdir()
    for line in LINES:
        other, _, command = line.rpartition("> ")
        runner = replace(device, data=other) if other else client
        if command == "org list":
            runner = device
        try:
            yield line, runner.cost(*shlex.split(command.format(**ids)))
        except Failed as failure:
            yield line, failure


def join_online(device: Device) -> Cost:
    """Times a newcomer from opening the invitation until they have everything, over loopback."""
    host = in_client(replace(device, options=LOOPBACK))
    host.run("invite", "Cleo", "--role", "observer", "--dimensions", "none", "--yes", "--out", "cleo.muster-invite")
    newcomer = replace(device, data="cleo", options=LOOPBACK)
    serving = subprocess.Popen(
        host.command("serve"), cwd=device.folder, env=environment(device.folder), stdout=subprocess.PIPE, stderr=subprocess.DEVNULL
    )
    try:
        assert serving.stdout and serving.stdout.readline(), "`serve` prints its address"
        steps = (newcomer.command("join", "cleo.muster-invite"), newcomer.command("sync", "--for", "10m"))
        return measure(["sh", "-c", " && ".join(map(shlex.join, steps))], device.folder)[0]
    finally:
        serving.kill()
        serving.wait()


def refuse_large_file(device: Device) -> float:
    """Returns the seconds until a sync file past its limit is refused, with at most 1 GB of memory."""
    with (device.folder / "large.muster-bundle").open("wb") as file, (device.folder / "all.muster-bundle").open("rb") as real:
        file.write(real.read(100_000))
        file.truncate(2 << 30)
    start = time.monotonic()
    try:
        measure(["prlimit", f"--data={10**9}", *device.command("import", "large.muster-bundle")], device.folder)
    except Failed as failure:
        if "is larger than" in str(failure):
            return time.monotonic() - start
        raise
    raise Failed("the file was imported")
