#!/usr/bin/env python3
"""Compiles all sources with clang 15, warnings as errors, without making objects.

usage: tests/lint/clang_check.py [--not-in PRESET] [PATTERN...]      PATTERN: only batches or files whose path contains one of these
       --not-in: only those that PRESET, which must be another build with clang, does not compile

Generated headers and the precompiled header are made first (preset clang). Exit code 1 if any file has a finding.
"""
import argparse
import concurrent.futures
import json
import os
import shlex
import subprocess
import sys

ROOT = os.path.normpath(os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", ".."))
BUILD = os.path.join(ROOT, "build", "clang")


def run(command, directory=ROOT):
    return subprocess.run(command, cwd=directory, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, errors="replace", check=False)


def compile_commands(preset: str) -> dict[str, dict[str, str]]:
    """Configures the preset, and returns its compiler calls by the path of the source, which is relative if it is generated."""
    build = os.path.join(ROOT, "build", preset)
    configured = os.path.exists(os.path.join(build, "build.ninja"))
    made = run(["ninja", "-C", build, "build.ninja"] if configured else ["cmake", "--preset", preset])
    if made.returncode != 0:
        sys.exit(made.stdout)
    with open(os.path.join(build, "compile_commands.json"), encoding="utf-8") as file:
        return {entry["file"].removeprefix(build + "/"): entry for entry in json.load(file)}


def prepare():
    targets = run(["ninja", "-C", BUILD, "-t", "targets", "all"]).stdout
    wanted = ["tusk_pch", "tusk_pch_pic", "tusk_pch_test", "tusk_generate_verb_list"] + sorted({line.split(":")[0] for line in targets.splitlines() if line.split(":")[0].endswith((".capnp.h", ".pb.h", "_bugs.h"))})
    built = run(["ninja", "-C", BUILD] + wanted)
    if built.returncode != 0:
        sys.exit(built.stdout)


def check(entry):
    words = shlex.split(entry["command"])
    # What CMake puts before the compiler is the cache's launcher; nothing is cached here.
    compiler = next(i for i, word in enumerate(words) if os.path.basename(word).startswith("clang++"))
    words = words[compiler:]
    output = words.index("-o")
    del words[output:output + 2]
    result = run(words + ["-fsyntax-only", "-Werror"], entry["directory"])
    return result.stdout if result.returncode != 0 else ""


def main():
    parser = argparse.ArgumentParser()
    parser.add_argument("--not-in", metavar="PRESET")
    parser.add_argument("patterns", nargs="*")
    options = parser.parse_args()
    covered = compile_commands(options.not_in) if options.not_in else {}
    # Sources come in batches (cmake/TuskTargets.cmake); what is generated is not ours to mend.
    entries = [e for path, e in compile_commands("clang").items() if path not in covered and (os.path.isabs(path) or "_batch_" in path)]
    prepare()
    if options.patterns:
        entries = [e for e in entries if any(pattern in e["file"] for pattern in options.patterns)]
        if not entries:
            parser.error("no source matches the patterns")
    bad = 0
    with concurrent.futures.ThreadPoolExecutor(os.cpu_count()) as pool:
        for text in pool.map(check, entries):
            if text:
                bad += 1
                print(text, flush=True)
    print(f"clang 15: {len(entries) - bad} batches and files clean, {bad} with findings")
    return 1 if bad else 0


if __name__ == "__main__":
    sys.exit(main())
