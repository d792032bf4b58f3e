"""What `tusk cluster` does with the directory of an existing cluster."""
import os
import re
import shutil
import subprocess
import tempfile

import pytest

pytestmark = pytest.mark.ci


def start_again(cluster, *flags, code=0):
    return cluster.expect("tusk", "cluster", "start", "--nodes", "1", "--subnet", cluster.subnet, "--no-console", *flags, code=code).stderr


def add_by_hand(cluster, text):
    with (cluster.directory / "tusk.toml").open("a") as file:
        file.write(text)


def test_a_start_keeps_the_settings_of_access_and_names_the_others_that_it_drops(start_cluster):
    cluster = start_cluster("--no-console", "--set", "dfs.block_size=1m", "--set", "dfs.replication=2", nodes=1)
    cluster.stop()
    add_by_hand(cluster, '[access]\ntrusted_accounts = "65534"\nhost_names = "old.example.org"\n[undo]\nkeep = "2h"\n')
    said = start_again(cluster, "--set", "access.host_names=new.example.org", "--set", "dfs.block_size=2m")
    assert "keeping access.trusted_accounts=65534" in said
    assert re.findall(r"--set (\S+)", said) == ["dfs.replication=2", "undo.keep=2h"]
    assert [cluster.setting(f"access.{name}") for name in ("trusted_accounts", "host_names")] == ["65534", "new.example.org"]
    cluster.stop()
    assert start_again(cluster, "--set", "access.trusted_accounts=", "--set", "access.host_names=", "--set", "dfs.block_size=2m") == ""
    assert cluster.setting("access.trusted_accounts") == ""


def test_growing_follows_the_edits_of_access_since_the_start(start_cluster):
    cluster = start_cluster("--no-console", "--set", "access.trusted_accounts=nobody", nodes=1)
    file = cluster.directory / "tusk.toml"
    file.write_text(file.read_text().replace('trusted_accounts = "nobody"', 'host_names = "a.example.org"') + '[undo]\nkeep = "2h"\n')
    said = cluster.expect("tusk", "cluster", "grow", "--masters", "3").stderr
    assert re.findall(r"--set (\S+)", said) == ["undo.keep=2h"]
    assert [cluster.setting(f"access.{name}") for name in ("trusted_accounts", "host_names")] == ["", "a.example.org"]


def test_a_secured_cluster_is_opened_only_on_purpose(start_cluster):
    cluster = start_cluster("--secure", "--no-console", nodes=1)
    cluster.stop()
    file = cluster.directory / "tusk.toml"
    secured = file.read_text()
    for text, remedy in (secured, "--secure"), (re.sub(r"secret_file.*\n", "", secured), "--secure"), (secured + "[oops\n", "correct or delete"):
        file.write_text(text)
        assert remedy in start_again(cluster, code=1)
        assert file.read_text() == text
    file.write_text(secured)
    assert start_again(cluster, "--secure") == ""
    cluster.stop()
    file.write_text(re.sub(r"\[security\][^\[]*", "", secured))
    start_again(cluster)
    assert cluster.setting("security.secret_file") == ""


@pytest.mark.skipif(os.geteuid() != 0, reason="only root can be another account")
def test_another_account_learns_that_it_lacks_the_permission(start_cluster):
    cluster = start_cluster("--no-console", nodes=1)
    with tempfile.TemporaryDirectory(prefix="tusk-test-") as home:
        os.chmod(home, 0o755)
        tusk = shutil.copy(cluster.program("tusk"), home)
        for mode in 0o700, 0o755:
            cluster.root.chmod(mode)
            for words in ["status"], ["stop"], ["kill", "all"], ["logs", "namenode"]:
                done = subprocess.run([tusk, "cluster", *words, "--dir", cluster.directory], user="nobody", cwd=home, env={}, capture_output=True, text=True,
                                      timeout=60, check=False)
                assert done.returncode == 1 and "no permission" in done.stderr and not done.stdout, done
    assert cluster.processes()
