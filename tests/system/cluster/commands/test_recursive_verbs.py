"""As in Hadoop's shell, a recursive verb reports a directory that it cannot list, goes on, and exits with 1."""
import itertools

import pytest

pytestmark = [pytest.mark.cluster("--no-console", nodes=1), pytest.mark.ci]
numbers = itertools.count()


@pytest.fixture
def tree(cluster):
    """All but the directory `m` belongs to `daemon`, an account that has a group of its name on every Debian machine."""
    top = f"/tree{next(numbers)}"
    cluster.tusk("dfs", "-mkdir", "-p", f"{top}/m")
    cluster.tusk("dfs", "-touchz", f"{top}/a", f"{top}/m/hidden", f"{top}/z")
    cluster.tusk("dfs", "-chown", "-R", "daemon:staff", top)
    cluster.tusk("dfs", "-chown", "bob", f"{top}/m")
    cluster.tusk("dfs", "-chmod", "700", f"{top}/m")
    return top


def run_as_owner(cluster, tree, words):
    done = cluster.expect("tusk", "dfs", *words.split(), tree, user="daemon", code=1)
    assert "Permission denied" in done.stderr and f"{tree}/m" in done.stderr
    assert "hidden" not in done.stdout
    return done.stdout


@pytest.mark.parametrize("words", ["-ls -R", "-getfacl -R", "-getfattr -R -d", "-checksum -R", "-find", "-stat -R --json"])
def test_a_verb_shows_what_follows_a_closed_directory(cluster, tree, words):
    shown = run_as_owner(cluster, tree, words)
    assert f"{tree}/a" in shown and f"{tree}/z" in shown


@pytest.mark.parametrize(("words", "question", "answer"), [
    ("-chmod -R 750", "-stat %a", "750"), ("-chgrp -R daemon", "-stat %g", "daemon"), ("-chown -R daemon:daemon", "-stat %g", "daemon"),
    ("-setrep 2", "-stat %r", "2"), ("-setfacl -R -m user:eve:r--", "-getfacl", "user:eve:r--")])
def test_a_verb_changes_what_follows_a_closed_directory(cluster, tree, words, question, answer):
    assert answer not in cluster.tusk("dfs", *question.split(), f"{tree}/z").splitlines()
    run_as_owner(cluster, tree, words)
    assert answer in cluster.tusk("dfs", *question.split(), f"{tree}/z").splitlines()
