"""Compares `tusk mahout` with the recorded output of Mahout 0.13.0, and checks its inputs, its errors and its use of the DFS.

As a program of tests/harness/python, it runs Mahout, which needs Java and Maven, and rewrites expected.json.
"""
import gzip
import json
import math
import os
import re
import subprocess
import tempfile
from pathlib import Path

import maven
import pytest
from local_cluster import BIN

pytestmark = pytest.mark.ci
HERE = Path(__file__).resolve().parent
RATINGS = "".join(f"{user * 3},{item * item * 50 + 7},{(user * 37 + item * item * 11 + user * item) % 41 / 8 - 0.5}\n"
                  for user in range(16) for item in range(9) if (user * user + 5 * item + user * item) % 11 < 2 + user % 6)
RATED = {tuple(line.split(",")[:2]) for line in RATINGS.splitlines() if not line.endswith(",0.0")}
LINES = RATINGS.splitlines(keepends=True)
PARTS = {"parts/a": "".join(LINES[:20]), "parts/b": "".join(LINES[20:]), "parts/_SUCCESS": "not a rating"}
FILES = {"ratings": RATINGS, "users": "3\n9\n12\n30\n999\n", "items": "7\n57\n207\n807\n1807\n", "pairs": "3,57\n3,807\n9,7\n12,207\n12,1257\n30,7\n30,457\n"}
# Measures that count users have ties, which Mahout breaks by chance, so their lists are not cut short.
CASES = ["itemsimilarity -s SIMILARITY_COOCCURRENCE --threshold 3",
         "itemsimilarity -s SIMILARITY_CITY_BLOCK --minPrefsPerUser 5",
         "itemsimilarity -s SIMILARITY_EUCLIDEAN_DISTANCE -m 2",
         "recommenditembased -s SIMILARITY_LOGLIKELIHOOD -b true -opfsm OUT-similar",
         "recommenditembased -s SIMILARITY_TANIMOTO_COEFFICIENT --usersFile users --itemsFile items -opfsm OUT-similar",
         "recommenditembased -s SIMILARITY_COSINE -m 4 -n 2 --filterFile pairs -opfsm OUT-similar",
         "recommenditembased -s SIMILARITY_PEARSON_CORRELATION -mxp 3 -opfsm OUT-similar",
         "recommenditembased -s SIMILARITY_COOCCURRENCE --userItemFile pairs"]


def with_files(directory):
    (directory / "parts").mkdir()
    for name, content in (FILES | PARTS).items():
        (directory / name).write_text(content)
    return directory


@pytest.fixture
def directory(tmp_path):
    return with_files(tmp_path)


def words_of(directory, number):
    """Mahout does not find a list of ids by a relative path."""
    words = f"{CASES[number]} -i ratings -o OUT --tempDir OUT-temp".replace("OUT", f"out{number}").split()
    return [str(directory / word) if word in FILES else word for word in words]


def outputs_of(directory, number):
    return [(directory / name / "part-r-00000").read_text().splitlines() for name in (f"out{number}", f"out{number}-similar") if (directory / name).exists()]


def record(directory):
    class_path = maven.compiled(maven.libraries("mahout", "org.apache.mahout:mahout-mr:0.13.0"), HERE / "MahoutJobs.java")
    subprocess.run(maven.java(class_path, "MahoutJobs", *(" ".join(words_of(directory, number)) for number in range(len(CASES)))), cwd=directory, check=True)
    (HERE / "expected.json").write_text(json.dumps({case: outputs_of(directory, number) for number, case in enumerate(CASES)}, indent=1) + "\n")


def numbers_of(lines):
    """Returns the lines' values by pair of ids, and checks that recommendations are in descending order."""
    numbers = {}
    for line in lines:
        first, rest = line.split("\t", 1)
        pairs = [(second, float(value)) for second, value in re.findall(r"(\d+)[:\t]([-.\dE]+)", rest)]
        assert [value for _, value in pairs] == sorted((value for _, value in pairs), reverse=True), line
        numbers |= {(first, second): value for second, value in pairs}
    return numbers


def mahout(directory, *words, code=0):
    environment = {name: value for name, value in os.environ.items() if not name.startswith("TUSK_")} | {"MAHOUT_LOCAL": "true", "TUSK_CONF": ""}
    done = subprocess.run([BIN / "tusk_mahout", *words], cwd=directory, env=environment, capture_output=True, text=True, check=False)
    assert done.returncode == code, f"{words} ended with code {done.returncode}: {done.stderr}"
    return done.stderr


@pytest.mark.parametrize("number", range(len(CASES)))
def test_the_output_is_mahouts(directory, number):
    case, expected = CASES[number], json.loads((HERE / "expected.json").read_text())
    mahout(directory, *words_of(directory, number))
    for found, wanted in zip(outputs_of(directory, number), expected[case], strict=True):
        assert found == sorted(found, key=lambda line: int(line.split()[0])), f"{case}: {found}"
        ours, theirs = numbers_of(found), numbers_of(wanted)
        if "[" in wanted[0]:  # Unlike Tusk, Mahout recommends rated items that --maxPrefsPerUser leaves out.
            theirs = {pair: value for pair, value in theirs.items() if pair not in RATED}
        # Mahout stores intermediate results as floats.
        assert ours and ours.keys() == theirs.keys(), f"{case}: only one has {ours.keys() ^ theirs.keys()}"
        assert all(math.isclose(ours[key], theirs[key], rel_tol=1e-5) for key in ours), f"{case}: {ours} is not {theirs}"


def test_the_form_of_the_input_changes_nothing(directory):
    def similarities(name, *flags):
        with tempfile.TemporaryDirectory() as output:
            mahout(directory, "itemsimilarity", "-i", name, "-o", f"{output}/out", "-s", "SIMILARITY_COSINE", *flags)
            assert sorted(os.listdir(f"{output}/out")) == ["_SUCCESS", "part-r-00000"] and os.listdir(output) == ["out"]
            return Path(output, "out/part-r-00000").read_text()

    clean = similarities("ratings")
    variants = {"windows": RATINGS.replace("\n", "\r\n").encode("utf-8-sig"), "utf16": RATINGS.encode("utf-16"), "ratings.gz": gzip.compress(RATINGS.encode()),
                "times": RATINGS.replace(",", "\t").replace("\n", "\t881250949\n\n").encode(), "reversed": "".join(reversed(LINES)).rstrip().encode()}
    for name, content in variants.items():
        (directory / name).write_bytes(content)
    for name in *variants, "parts", "parts/*", "parts/a,parts/b":
        assert similarities(name) == clean, name
    sampled = similarities("ratings", "--maxPrefs", "4")
    assert clean != sampled == similarities("reversed", "--maxPrefs", "4") != similarities("ratings", "--maxPrefs", "4", "--randomSeed", "-1")


def test_errors_name_their_cause(directory):
    for name, content in {"header": "user,item,value\n1,2,3\n", "nan": "1,2,3\n1,3,NaN\n", "empty": ""}.items():
        (directory / name).write_text(content)
    start = "recommenditembased -s SIMILARITY_COSINE -o never -i "
    for words, code, message in [(start + "header", 1, 'line 1 is "user,item,value"'), (start + "nan", 1, "line 2"), (start + "empty", 1, "no preferences"),
                                 (start + "missing", 1, "missing"), (start + "ratings --sequencefileOutput", 2, "--sequencefileOutput is not supported"),
                                 (start + "ratings -n 0", 2, "--numRecommendations"), (start + "ratings -opfsm users", 1, "exists already"),
                                 ("itemsimilarity -i ratings -o never -s com.example.Mine", 2, "com.example.Mine"), ("kmeans", 2, "CREATE MODEL")]:
        assert message in (found := mahout(directory, *words.split(), code=code)), f"{words}: {found}"
    assert not (directory / "never").exists()


def test_the_dfs_gives_the_same_output(directory, start_cluster):
    mahout(directory, *words_of(directory, 2))
    cluster = start_cluster(nodes=1)
    cluster.tusk("dfs", "-put", directory / "parts", "/in")
    words = ["mahout", *CASES[2].split(), "-i", "/in", "-o", "similar"]
    cluster.tusk(*words)
    assert cluster.tusk("dfs", "-cat", "similar/part-r-00000").splitlines() == outputs_of(directory, 2)[0]
    assert "exists already" in cluster.refused(*words)
    cluster.tusk(*words[:-1], f"file://{directory}/from-dfs")
    assert (directory / "from-dfs/part-r-00000").read_text().splitlines() == outputs_of(directory, 2)[0]


if __name__ == "__main__":
    with tempfile.TemporaryDirectory() as scratch:
        record(with_files(Path(scratch)))
