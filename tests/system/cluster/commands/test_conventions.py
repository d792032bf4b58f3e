"""The conventions of docs/reference/commands.md. The commands come from `tusk help --json`, so a new one is checked without being listed here."""
import json
import re
import unittest

import pytest
from local_cluster import LocalCluster

pytestmark = pytest.mark.ci

# These keep the verbs, units and output of the programs whose place they take.
BORROWED = {"dfs", "fs", "dfsadmin", "distcp", "debug", "storagepolicies", "lsSnapshot", "lsSnapshottableDir", "hive", "pig", "mahout", "oozie", "sqoop"}
# These check their other arguments before they read the configuration.
NEEDED_WORDS = {"load": ["a.csv"], "mahout": ["-i", "in", "-o", "out", "-s", "SIMILARITY_COSINE"], "pig": ["-e", "pwd"]}
# The values of these flags are no spans of time, although their help has a unit.
NOT_DURATIONS = {"--timestamp", "-o"}


class Conventions(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.cluster = cls.enterClassContext(LocalCluster("--secure", "--tablets", "--flows", "--no-console", nodes=1))
        cls.tusk = cls.cluster.tusk
        cls.conf = str(cls.cluster.directory / "tusk.toml")
        cls.names = [command["name"] for command in json.loads(cls.tusk("help", "--json"))["commands"]]
        cls.trees = {}

        def walk(path, tree):
            cls.trees[path] = tree
            for verb in tree["commands"]:
                walk((*path, verb["name"]), verb)
        for name in cls.names:
            walk((name,), json.loads(cls.tusk("help", "--json", name)))
        cls.own = {path: tree for path, tree in cls.trees.items() if path[0] not in BORROWED}

    def offered(self, *words):
        return {line.partition("\t")[0] for line in self.tusk("complete", "--", *words).splitlines()}

    def listed(self, *words):
        return json.loads(self.tusk(*words, "--json"))

    def test_the_overview_has_each_command_under_one_task(self):
        groups = dict(re.findall(r"^(\w.*):\n((?:  .*\n)+)", self.tusk("--help"), re.MULTILINE))
        del groups["Examples"]
        self.assertGreater(len(self.names), 50)
        self.assertEqual([line.split()[0] for lines in groups.values() for line in lines.splitlines()], self.names)
        self.assertLessEqual(max(lines.count("\n") for lines in groups.values()), 10)
        self.assertEqual(self.tusk("help"), self.tusk("--help"))

    def test_each_command_and_verb_has_help(self):
        for path in self.trees:
            with self.subTest(path):
                text = self.tusk("help", *path)
                self.assertIn(path[-1].lstrip("-"), text)
                if len(path) == 1:
                    self.assertEqual(text, self.tusk(*path, "--help"))

    def test_help_executes_nothing(self):
        self.assertIn('has no verb "/made"', self.cluster.expect("tusk", "help", "dfs", "mkdir", "/made", code=2).stderr)
        self.assertIn('did you mean "stream"', self.cluster.expect("tusk", "help", "straem", code=2).stderr)

    def test_all_verbs_and_flags_are_completed(self):
        self.assertLessEqual(set(self.names), self.offered("") & self.offered("help", ""))
        for path, tree in self.trees.items():
            with self.subTest(path):
                if len(path) == 1 and path[0] not in ("version", "lsSnapshottableDir"):
                    self.assertTrue(tree["flags"] or tree["commands"] or tree["words"])
                self.assertLessEqual({"--conf", *(flag["names"][0] for flag in tree["flags"])}, self.offered(*path, "-"))
                if tree["commands"]:
                    self.assertLessEqual({verb["name"] for verb in tree["commands"]}, self.offered(*path, ""))
        self.assertEqual(self.offered("flow", "ls", "--j"), {"--json"})
        self.assertEqual(self.offered("backups", "expire", "--ol"), {"--older-than"})

    def test_paths_are_completed_on_a_secured_cluster(self):
        self.cluster.tusk("dfs", "-mkdir", "/completed")
        self.assertIn("/completed/", self.cluster.tusk("complete", "--", "dfs", "-ls", "/compl"))

    def test_the_version_has_a_json_form(self):
        self.assertEqual(json.loads(self.tusk("version", "--json")), {"version": self.tusk("version").split()[1]})

    def test_conf_is_read_before_and_after_each_command(self):
        missing = str(self.cluster.scratch / "nowhere/tusk.toml")
        # `version` reads no configuration, `cluster` takes only its directory, and `job streaming` leaves the flag to its program.
        paths = [path for path, tree in self.trees.items() if not tree["commands"] and path[0] not in ("version", "cluster") and path[-1] != "streaming"]
        for path in [*paths, ("cluster", "status")]:
            words = [*path, *NEEDED_WORDS.get(path[0], [])]
            for at in {0, 1, len(path)}:
                with self.subTest(path, at=at):
                    said = self.cluster.refused(*words[:at], "--conf", missing, *words[at:])
                    self.assertIn("/nowhere", said)
                    self.assertNotRegex(said, "unknown|unexpected|not supported")

    def test_conf_at_the_end_overrides_the_environment(self):
        for words in (["dfs", "-ls", "/"], ["flow", "ls"], ["tablets", "ls"], ["job", "--conf", "other.toml", "ls"]):
            self.tusk(*words, f"--conf={self.conf}", env={"TUSK_CONF": "nowhere.toml"})
        self.assertIn("--conf wants a file", self.cluster.expect("tusk", "job", "ls", "--conf", code=2).stderr)

    def test_conf_of_another_program_stays_with_it(self):
        self.assertEqual(self.tusk("coord", "lock", "/lock", "--delay", "500ms", "--", "echo", "--conf", "its.toml"), "--conf its.toml\n")
        self.assertIn("--conf its.toml", self.tusk("job", "submit", "/bin/echo", "--conf", "its.toml"))
        self.tusk("dfs", "-setfattr", "-n", "user.flag", "-v", "--conf", "/")
        self.assertIn('"--conf"', self.tusk("dfs", "-getfattr", "-d", "/"))

    def test_each_span_of_time_takes_units(self):
        durations = 0
        for path, tree in self.own.items():
            for flag in tree["flags"]:
                name = flag["names"][0]
                with self.subTest(path, flag=name):
                    if flag["value"] == "DURATION":
                        durations += 1
                        words = ["x" for word in tree["words"] if word["required"]]
                        self.assertIn("use ms, s, m, h or d", self.cluster.refused(*path, name, "3parsecs", *words))
                    elif flag["value"] and name not in NOT_DURATIONS:
                        self.assertNotRegex(f"{name} {flag['help']}".lower(), "seconds|minutes|hours|days|how long|timeout")
        self.assertGreater(durations, 10)

    def test_a_number_alone_keeps_its_old_unit(self):
        self.tusk("tablets", "create", "aging", "f")
        for ttl, seconds in (("2h", 7200), ("90", 90), ("010", 10), ("1.5m", 90)):
            self.tusk("tablets", "alter", "aging", "f", "--ttl", ttl)
            self.assertIn(f"age > {seconds} s", self.listed("tablets", "describe", "aging")[0]["expires"])
        for ttl in ("500ms", "", "-1s", "1.5", "9" * 30):
            self.cluster.expect("tusk", "tablets", "alter", "aging", "f", "--ttl", ttl, code=2)
        self.tusk("security", "token", "old", "--days", "2")
        self.tusk("security", "token", "new", "--valid-for", "48h")
        ends = {token["user"]: int(token["id"].split(":")[2]) for token in self.listed("security", "tokens")}
        self.assertAlmostEqual(ends["old"], ends["new"], delta=3600)

    def test_each_listing_has_both_names_and_json(self):
        self.tusk("backups", "create", "repository", "files")
        values = {"PATH": "/", "REPOSITORY": "repository", "USER": "nobody"}
        listings = [path for path, tree in self.own.items() if path[-1] in ("ls", "list") or tree["about"].startswith("List")]
        self.assertGreaterEqual(len(listings), 10)
        for path in listings:
            words = [values[word["name"]] for word in self.trees[path]["words"] if word["required"]]
            for verb in ("ls", "list") if path[-1] in ("ls", "list") else path[-1:]:
                with self.subTest(path, verb=verb):
                    self.assertIsInstance(self.listed(*path[:-1], verb, *words), (list, dict))

    def test_json_has_what_the_text_has(self):
        # The names also show that `ls` and `list` are verbs only in a verb's place.
        self.tusk("tablets", "create", "ls", "list")
        self.tusk("tablets", "put", "ls", 'a"b', "list:c", r"\xFF", "--timestamp", "1000")
        self.assertEqual(self.listed("tablets", "scan", "ls"), {"row": 'a"b', "family": "list", "qualifier": "c", "timestamp_us": 1000, "value": r"\xFF"})
        self.tusk("coord", "create", '/a"b', "list")
        self.assertEqual(self.tusk("coord", "get", '/a"b'), "list")
        self.assertIn({"name": 'a"b'}, self.listed("coord", "list", "/"))
        self.tusk("tablets", "grant", "ls", "ann", "owner")
        for words in (["tablets", "list"], ["tablets", "user_permission", "ls"], ["owned", "ann"]):
            self.assertEqual("\n".join("\t".join(entry.values()) for entry in self.listed(*words)) + "\n", self.tusk(*words))
        for command in ("coord", "haadmin"):
            [member] = self.listed(command, "member", "ls")
            self.assertRegex(self.tusk(command, "member", "list"), f"{member['address']} .*{member['role']} .*{member['id']}")
