#!/usr/bin/env python3
"""Writes LICENCES.txt, with the licences of everything in the programs, and sbom.cdx.json (CycloneDX).

Usage: app/packaging/licences.py FOLDER [TARGET], where TARGET is a Rust target such as x86_64-pc-windows-msvc.
"""

import datetime
import json
import os
import pathlib
import re
import subprocess
import sys
import tomllib

ROOT = pathlib.Path(__file__).resolve().parents[2]
PROGRAM = "muster"
LICENCE_NAME = re.compile(r"(?i)(licen[cs]e|copying|copyright|notice|^ofl|^ufl)")
TEXT_SUFFIXES = {"", ".txt", ".md", ".mit", ".apache", ".apache2", ".bsd"}


def cargo_metadata(target):
    command = ["cargo", "metadata", "--locked", "--format-version=1", f"--filter-platform={target}"]
    command += ["--all-features"]
    return json.loads(subprocess.run(command, cwd=ROOT, check=True, stdout=subprocess.PIPE).stdout)


def shipped_packages(metadata):
    """Returns the packages that are compiled into the programs, and the dependencies between them."""
    packages = {it["id"]: it for it in metadata["packages"]}
    nodes = {it["id"]: it for it in metadata["resolve"]["nodes"]}
    dependencies = {}
    waiting = [it["id"] for it in packages.values() if it["name"] == PROGRAM]
    while waiting:
        package = waiting.pop()
        if package in dependencies:
            continue
        linked = [
            it["pkg"]
            for it in nodes[package]["deps"]
            if any(kind["kind"] is None for kind in it["dep_kinds"])
            and not any("proc-macro" in target["kind"] for target in packages[it["pkg"]]["targets"])
        ]
        dependencies[package] = sorted(linked)
        waiting.extend(linked)
    shipped = sorted((packages[it] for it in dependencies), key=lambda it: (it["name"], it["version"]))
    return shipped, dependencies


def licence_files(folder):
    for path in sorted(folder.rglob("*")):
        is_licence = LICENCE_NAME.search(path.name) and path.suffix.lower() in TEXT_SUFFIXES
        if is_licence and path.is_file():
            yield path.read_text(encoding="utf-8", errors="replace").strip()


def expression(package):
    return (package["license"] or "see its licence file").replace("/", " OR ")


def write_licences(packages, file):
    users = {}
    for package in packages:
        if package["source"] is not None:
            for text in licence_files(pathlib.Path(package["manifest_path"]).parent):
                users.setdefault(" ".join(text.split()), (text, set()))[1].add(package["name"])
    for text_file in sorted((ROOT / "assets/fonts").glob("*-LICENSE.txt")):
        text = text_file.read_text(encoding="utf-8").strip()
        users.setdefault(" ".join(text.split()), (text, set()))[1].add(f"font {text_file.name.split('-')[0]}")
    lines = ["Muster is licensed under MIT or Apache-2.0, at your option. It contains:", ""]
    lines += [f"{it['name']} {it['version']}: {expression(it)}" for it in packages if it["source"]]
    for text, names in sorted(users.values(), key=lambda it: sorted(it[1])):
        lines += ["", "=" * 80, ", ".join(sorted(names)), "=" * 80, "", text]
    file.write_text("\n".join(lines) + "\n", encoding="utf-8")


def write_sbom(packages, dependencies, file):
    lock = tomllib.loads((ROOT / "Cargo.lock").read_text(encoding="utf-8"))
    checksums = {(it["name"], it["version"]): it.get("checksum") for it in lock["package"]}
    purls = {it["id"]: f"pkg:cargo/{it['name']}@{it['version']}" for it in packages}

    def component(package):
        it = {
            "type": "application" if package["name"] == PROGRAM else "library",
            "bom-ref": purls[package["id"]],
            "name": package["name"],
            "version": package["version"],
            "purl": purls[package["id"]],
        }
        if package["license"]:
            it["licenses"] = [{"expression": expression(package)}]
        if checksum := checksums.get((package["name"], package["version"])):
            it["hashes"] = [{"alg": "SHA-256", "content": checksum}]
        return it

    fonts = [
        {"type": "file", "name": f"font {name}", "licenses": [{"expression": licence}]}
        for name, licence in [("Inter", "OFL-1.1"), ("Lucide", "ISC")]
    ]
    time = datetime.datetime.fromtimestamp(int(os.environ.get("SOURCE_DATE_EPOCH", "0")), datetime.UTC)
    main = next(it for it in packages if it["name"] == "muster")
    sbom = {
        "bomFormat": "CycloneDX",
        "specVersion": "1.5",
        "version": 1,
        "metadata": {"timestamp": time.strftime("%Y-%m-%dT%H:%M:%SZ"), "component": component(main)},
        "components": [component(it) for it in packages if it is not main] + fonts,
        "dependencies": [
            {"ref": purls[it["id"]], "dependsOn": sorted(purls[on] for on in dependencies[it["id"]])}
            for it in packages
        ],
    }
    file.write_text(json.dumps(sbom, indent=1) + "\n", encoding="utf-8")


def main():
    if len(sys.argv) not in (2, 3):
        sys.exit(__doc__)
    folder = pathlib.Path(sys.argv[1])
    host = re.search(r"host: (\S+)", subprocess.check_output(["rustc", "-vV"], text=True))[1]
    packages, dependencies = shipped_packages(cargo_metadata(sys.argv[2] if len(sys.argv) == 3 else host))
    write_licences(packages, folder / "LICENCES.txt")
    write_sbom(packages, dependencies, folder / "sbom.cdx.json")


main()
