"""`tusk tablets` as the users of a secured cluster run it: with tokens, `grant`, `revoke` and `user_permission`."""
import itertools
import unittest
from concurrent.futures import ThreadPoolExecutor

from local_cluster import LocalCluster

NAMES = (f"t{n}" for n in itertools.count())


def setUpModule():
    global cluster
    cluster = unittest.enterModuleContext(LocalCluster("--tablets", "--secure", nodes=1))


class Verbs(unittest.TestCase):
    def setUp(self):
        self.table = next(NAMES)
        self.shell("ann", "create", "f")
        self.shell("ann", "put", "a", "f:x", "1", "--timestamp", "1000")

    def shell(self, user, verb, *words):
        return cluster.tusk("tablets", verb, self.table, *words, user=user)

    def refused(self, user, verb, *words):
        return cluster.refused("tablets", verb, self.table, *words, user=user)

    def test_a_grant_replaces_the_permission_before_it(self):
        self.assertIn(f"`tusk tablets grant {self.table} bob read`", self.refused("bob", "scan"))
        self.shell("ann", "grant", "bob", "RW")
        self.assertEqual(self.shell("bob", "incr", "b", "f:n"), "1\n")
        self.assertIn("lacks the permission admin", self.refused("bob", "grant", "bob", "admin"))
        self.shell("ann", "grant", "bob", "read")
        self.assertEqual(self.shell("ann", "user_permission"), "ann\towner\nbob\tread\n")
        self.assertEqual(self.shell("bob", "get", "a"), "a\tf:x\t1000\t1\n")
        self.assertIn("lacks the permission write", self.refused("bob", "deleteall", "a"))
        self.shell("ann", "revoke", "bob")
        self.assertIn("lacks the permission read", self.refused("bob", "count"))

    def test_only_an_administrator_alters_and_compacts(self):
        self.shell("ann", "grant", "bob", "write")
        for words in ("alter", "g"), ("compact",), ("major_compact",):
            self.assertIn("lacks the permission admin", self.refused("bob", *words))
            self.shell("ann", *words)
        self.shell("ann", "alter", "g", "--ttl", "60")
        self.shell("ann", "alter", "g", "--versions", "3")
        self.shell("ann", "alter", "f", "--delete")
        self.assertEqual(self.shell("ann", "describe"), "g\texpires: (versions > 3 or age > 60 s)\n")
        self.shell("ann", "alter", "g", "--ttl", "0")
        for version in "123":
            self.shell("bob", "put", "a", "g:x", version, "--timestamp", f"{version}000")
        self.shell("bob", "delete", "a", "g:x")
        self.shell("bob", "delete", "a", "g:x", "--timestamp", "1000")
        self.assertEqual(self.shell("bob", "get", "a", "--versions", "3"), "a\tg:x\t2000\t2\n")
        self.shell("bob", "incr", "a", "g:n", "7")
        self.assertEqual(self.shell("bob", "get_counter", "a", "g:n") + self.shell("bob", "exists"), "7\ntrue\n")

    def test_a_star_stands_for_all_users(self):
        self.shell("ann", "grant", "*", "R")
        self.assertEqual(self.shell("bob", "count"), "1\n")
        self.assertEqual(self.shell(None, "user_permission"), "ann\towner\n*\tread\n")
        self.shell("ann", "revoke", "*")
        self.assertIn("lacks the permission read", self.refused("bob", "count"))

    def test_only_the_owner_gives_a_table_away(self):
        self.shell("ann", "grant", "bob", "RWXCA")
        self.assertIn("only the owner", self.refused("bob", "grant", "bob", "owner"))
        self.shell("ann", "grant", "bob", "owner")
        self.assertEqual(self.shell("bob", "user_permission"), "bob\towner\n")
        self.assertIn("lacks the permission read", self.refused("ann", "count"))

    def test_what_would_have_no_effect_or_another_one_is_refused(self):
        for words, message in ((("revoke", "ann"), "ann owns the table"), (("grant", "ann", "read"), "ann owns the table"),
                               (("revoke", "bob"), "nothing is granted to bob"), (("grant", "bob", "W"), "is no permission"),
                               (("grant", "@staff", "R"), "groups such as @staff"), (("grant", "b b", "R"), "no blank"),
                               (("grant", "*", "owner"), "any role but the owner's")):
            self.assertIn(message, self.refused("ann", *words))
        self.assertEqual(self.shell("ann", "user_permission"), "ann\towner\n")

    def test_concurrent_grants_are_all_kept(self):
        users = [f"user{n}" for n in range(6)]
        with ThreadPoolExecutor(len(users)) as pool:
            list(pool.map(lambda user: self.shell("ann", "grant", user, "read"), users))
        self.assertEqual(self.shell("ann", "user_permission"), "ann\towner\n" + "".join(f"{user}\tread\n" for user in users))

    def test_a_task_finds_the_servers_and_has_the_rights_of_its_jobs_user(self):
        self.shell(None, "grant", "bob", "read")
        cluster.tusk("dfs", "-mkdir", "-p", "/shared")
        cluster.tusk("dfs", "-chmod", "777", "/shared")
        cluster.tusk("dfs", "-put", "-", "/shared/in", stdin="line\n", user="bob")
        shell = f"{cluster.binaries}/tusk tablets"
        mapper = f"sh -c '{shell} count {self.table}; {shell} truncate {self.table} 2>&1 | cut -d\\; -f1; cat'"
        cluster.tusk("job", "streaming", "-input", "/shared/in", "-output", "/shared/out", "-numReduceTasks", "0", "-mapper", mapper, user="bob")
        self.assertRegex(cluster.tusk("dfs", "-cat", "/shared/out/part-*"), r"^1\s+.*user bob lacks the permission admin")
