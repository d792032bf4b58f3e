"""Compares what `tusk flow plan` prints with croniter and zoneinfo, and gives its scripts to real shells and interpreters."""
import hashlib
import json
import os
import shutil
import subprocess
import tempfile
from datetime import UTC, datetime, timedelta
from pathlib import Path
from random import Random
from typing import Any
from zoneinfo import ZoneInfo

from croniter import croniter
from local_cluster import BIN, LocalCluster

SCHEDULES = int(os.environ.get("TUSK_TEST_SCHEDULES", "22"))
# Each zone changes its clocks within two days of its date: by an hour, at midnight, by half an hour, or by a whole day.
CHANGES = [("America/Los_Angeles", "2024-03-09"), ("America/Los_Angeles", "2024-11-02"), ("Europe/Berlin", "2051-10-28"),
           ("America/Sao_Paulo", "2018-11-03"), ("America/Sao_Paulo", "2019-02-15"), ("America/Havana", "2024-11-02"),
           ("Australia/Lord_Howe", "2024-04-06"), ("Australia/Lord_Howe", "2024-10-05"), ("Pacific/Apia", "2011-12-28"),
           ("Europe/Dublin", "2024-03-30"), ("Antarctica/Troll", "2024-10-26")]
VALUES = ["a b", "'", '"', "\\", "it's \\' \\\\", "$(touch hit)", "`touch hit`", "; touch hit #", "'; DROP TABLE t; --", "a\nE\ntouch hit\n.", "*", "",
          "${v} $0 ${env:HOME} :v", "/* é 😀", "\\u0027%_\t\r", "-n"]
SHELL_SCRIPTS = ["printf %s ${v}", 'printf %s "${v}"', "printf %s '${v}'", 'x=${v}; printf %s "$x"', 'printf %s "$(printf %s ${v})"',
                 "printf %s \"$(printf %s '${v}')\"", 'printf %s "`printf %s ${v}`"', 'printf %s "$(cat <<E\n${v}\nE\n)"',
                 "# it's\n: \\' \"'\" <<-'E'\n\t'\n\tE\n(printf %s ${v})", 'printf %s "$${unset:-${v}}"', "sh -c 'printf %s \"$1\"' sh ${v}",
                 "case a in a) printf %s ${v};; esac"]
SQL_VALUES = ["${v}", "'${v}'", "E'${v}'", "E''\n'${v}'", "/* ' /* */ ' */ ${v}", "substr($q$'$q$ || ${v}, 2)", "${v}::text"]
HIVE_VALUES = ["${v}", "'${v}'", '"${v}"', "substr(concat('\\'', ${hivevar:v}), 2)"]


def plan(text: str, *flags: str) -> Any:
    with tempfile.TemporaryDirectory() as directory:
        file = Path(directory) / "f.toml"
        file.write_text(text)
        done = subprocess.run([BIN / "tusk", "flow", "plan", file, "--json", *flags], capture_output=True, text=True, check=False)
    assert done.returncode == 0, f"{text}: {done.stderr}"
    return json.loads(done.stdout)


def random_field(rng: Random, first: int, last: int) -> str:
    def item() -> str:
        low, high = sorted(rng.sample(range(first, last + 1), 2))
        return rng.choice([str(low), f"{low}-{high}", f"{low}-{high}/{rng.randint(1, 5)}"])

    return rng.choice(["*", f"*/{rng.randint(2, last // 2)}", item(), f"{item()},{item()}"])


def expected_times(expression: str, zone: ZoneInfo, begin: datetime, end: datetime) -> list[int]:
    """Applies the manual's rules for daylight saving to croniter's local times, by looking at the zone's clock each minute."""
    local = croniter(expression, begin.replace(tzinfo=None) - timedelta(days=2), implement_cron_bug=True)
    wanted: list[datetime] = []
    while not wanted or wanted[-1] < end.replace(tzinfo=None) + timedelta(days=2):
        wanted.append(local.get_next(datetime))
    every_hour = croniter.expand(expression)[0][1] in (["*"], list(range(24)))
    matches, times, at, now = set(wanted), [], 0, begin - timedelta(days=1)
    while now < end:
        clock, before = now.astimezone(zone).replace(tzinfo=None), at
        while wanted[at] <= clock:
            at += 1
        if now >= begin and (clock in matches if every_hour else at > before):
            times.append(int(now.timestamp()))
        now += timedelta(minutes=1)
    return times


def test_schedules_agree_with_croniter_and_zoneinfo(rng: Random) -> None:
    for number in range(SCHEDULES):
        if number % 2 == 0:
            name, day = CHANGES[number // 2 % len(CHANGES)]
            expression, days = f"{random_field(rng, 0, 59)} {rng.choice(['*', '0-3', '1,23', '2', random_field(rng, 0, 23)])} * * *", 4
        else:
            name, day, days = "Asia/Kathmandu", f"{rng.randint(2000, 2100)}-{rng.randint(1, 12):02}-01", 45
            expression = f"7 3 {random_field(rng, 1, 28)} {random_field(rng, 1, 12)} {random_field(rng, 0, 6)}"
        begin, zone = datetime.fromisoformat(day).replace(tzinfo=UTC), ZoneInfo(name)
        end = begin + timedelta(days=days)
        runs = plan(f"schedule = '{expression}'\nzone = '{name}'\nstep.a = {{ run = 'true', makes = '/${{day-1}}/${{hour-2:%FT%H%z}}' }}",
                    "--from", begin.isoformat(), "--to", (end - timedelta(seconds=1)).isoformat())
        assert [run["time_s"] for run in runs] == expected_times(expression, zone, begin, end), f"{expression} in {name} from {day}"
        for run in runs:
            clock = datetime.fromtimestamp(run["time_s"], zone)
            assert run["time"] == clock.isoformat(timespec="minutes").replace("+00:00", "Z")
            made = f"/{clock.date() - timedelta(days=1)}/{datetime.fromtimestamp(run['time_s'] - 7200, zone):%Y-%m-%dT%H%z}"
            assert run["steps"][0]["makes"] == [made], f"{run} in {name}"


def planned_steps(key: str, scripts: list[str], value: str) -> Any:
    steps = "".join(f"step.s{number}.{key} = {json.dumps(script)}\n" for number, script in enumerate(scripts))
    return plan("parameters.v = ''\n" + steps, "--param", f"v={value}")[0]["steps"]


def test_shells_print_each_value_unchanged() -> None:
    with tempfile.TemporaryDirectory() as directory:
        for value in VALUES:
            for step in planned_steps("run", SHELL_SCRIPTS, value):
                for shell in filter(None, map(shutil.which, ("dash", "bash"))):
                    done = subprocess.run([shell, "-ec", step["script"]], env=step["environment"] | {"PATH": "/usr/bin:/bin"}, cwd=directory,
                                          capture_output=True, check=True)
                    assert done.stdout.decode() == value, f"{shell} printed {done.stdout!r} for {value!r} in {step['script']}"
        assert not list(Path(directory).iterdir())


def test_queries_return_each_value_unchanged() -> None:
    with LocalCluster(nodes=1) as cluster:
        for key, verb, forms in (("sql", ("sql", "-At"), SQL_VALUES), ("hive", ("hive", "-S"), HIVE_VALUES)):
            script = "".join(f"SELECT md5({form});\n" for form in forms)
            (cluster.scratch / "script").write_text("".join(planned_steps(key, [script], value)[0]["script"] for value in VALUES))
            wanted = [hashlib.md5(value.encode(), usedforsecurity=False).hexdigest() for value in VALUES for _ in forms]
            assert cluster.tusk(*verb, "-f", "script").split() == wanted, key


def test_pig_stores_each_value_unchanged() -> None:
    with tempfile.TemporaryDirectory() as directory:
        work = Path(directory)
        (work / "in").write_text("x\n")
        script = "A = LOAD 'in'; B = FOREACH A GENERATE '${v}' AS a, ${v} AS b; STORE B INTO 'NUMBER' USING JsonStorage();\n"
        (work / "all.pig").write_text("".join(planned_steps("pig", [script.replace("NUMBER", f"out{number}")], value)[0]["script"]
                                              for number, value in enumerate(VALUES)))
        subprocess.run([BIN / "tusk", "pig", "-x", "local", "all.pig"], cwd=work, capture_output=True, check=True)
        for number, value in enumerate(VALUES):
            assert json.loads(next((work / f"out{number}").glob("part*")).read_text()) == {"a": value, "b": value}
