"""Runs mrjob's jobs on the cluster and in this process, and compares output and counters. usage: mrjob_client.py FOLDER"""
import json
import logging
import random
import sys
import tarfile
from pathlib import Path

from jobs.common_words import CommonWords
from jobs.visits import Visits

# What mrjob puts into a group of its own for each job.
GROUPS = ("text",)


def check(what, found, expected):
    if found != expected:
        sys.exit(f"mrjob: {what}: found {found!r}, expected {expected!r}")


def run(job_class, runner, arguments):
    """Output as a list of pairs, and the counters of our groups, a dictionary for each step."""
    job = job_class(["--no-conf", "-r", runner, *map(str, arguments)])
    with job.make_runner() as made:
        made.run()
        counters = [{group: step.get(group, {}) for group in GROUPS} for step in made.counters()]
        return sorted(job.parse_output(made.cat_output())), counters


def write_input(folder):
    seeded = random.Random(1)
    words = ["the", "a", "of", "übung", "naïve", *(f"word{number}" for number in range(50))]
    weights = range(len(words), 0, -1)
    for part in range(3):
        lines = (" ".join(seeded.choices(words, weights, k=8)) for _ in range(400))
        (folder / f"text{part}").write_text("\n".join(lines) + "\n", encoding="utf-8")
    (folder / "left_out").write_text("the\na\nof\n", encoding="utf-8")
    visits = (f"{time} visitor{seeded.randrange(7)} /{seeded.randrange(5)}" for time in seeded.sample(range(10**6), 500))
    (folder / "visits").write_text("\n".join(visits) + "\n", encoding="utf-8")
    (folder / "names.json").write_text(json.dumps({f"/{page}": f"page {page}" for page in range(5)}), encoding="utf-8")
    with tarfile.open(folder / "names.tar.gz", "w:gz") as archive:
        archive.add(folder / "names.json", "names.json")


def main():
    logging.basicConfig(stream=sys.stderr, level=logging.INFO)
    folder = Path(sys.argv[1])
    write_input(folder)
    texts = [folder / f"text{part}" for part in range(3)]
    # Runners differ in nothing but where they run; the archive is unpacked under the name behind "#".
    cases = {
        "common words": (CommonWords, ["--without", folder / "left_out", *texts]),
        "visits": (Visits, ["--archives", f"{folder / 'names.tar.gz'}#pages", "--names", "pages/names.json", folder / "visits"]),
    }
    for name, (job_class, arguments) in cases.items():
        found, counters = run(job_class, "hadoop", arguments)
        expected, expected_counters = run(job_class, "inline", arguments)
        check(f"output of {name}", found, expected)
        check(f"counters of {name}", counters, expected_counters)
        print(f"mrjob: {name}: {len(found)} records as in one process")


if __name__ == "__main__":
    main()
