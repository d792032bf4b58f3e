"""Scenarios of the shell and distcp."""
import gzip

from scenario import Scenario, expect_equal, read_tree, write_tree

# The cluster's listings have pages of three entries.
TREE = {f"{name}.txt": f"{name}\n" for name in ("a", "b", "c", "d", "sub/e", "sub/f")}
LINES = "".join(f"{number}\n" for number in range(700))


def below(directory, files):
    return {f"{directory}/{name}": text for name, text in files.items()}


def expect_old_or_new(found, old, new):
    for name in old | new:
        expect_equal(name, found.get(name), old.get(name), new.get(name))


class Read(Scenario):
    """Reads a pattern, a file of three blocks, a compressed file and an open file."""
    is_idempotent = True

    def set_up(self):
        self.source = self.remote
        self.upload(below("tree", TREE))
        self.dfs("-D", "dfs.block_size=1024", "-put", "-", f"{self.source}/blocks", stdin=LINES)
        (self.local / "lines.gz").write_bytes(gzip.compress(b"compressed\n"))
        self.dfs("-put", self.local / "lines.gz", self.source)
        self.leave_open_file("synced\n")

    def operate(self):
        plain = self.dfs("-cat", *(f"{self.source}/{path}" for path in ("open/*.log", "tree/*.txt", "*/sub/{e,f}.txt", "blocks")))
        return self.dfs("-text", f"{self.source}/lines.gz") + plain

    def check(self, result):
        expect_equal("the output", result, "compressed\nsynced\n" + "".join(TREE.values()) + LINES)


class List(Scenario):
    def set_up(self):
        self.source = self.remote
        self.upload(TREE)

    def operate(self):
        return [self.dfs(*words).split() for words in (("-ls", "-R", "-C", self.source), ("-find", self.source, "-name", "*.txt"),
                                                       ("-count", self.source), ("-du", self.source))]

    def check(self, result):
        listed, found, counted, sizes = result
        files, size = list(below(self.source, TREE)), len("".join(TREE.values()))
        expect_equal("-ls", sorted(listed), sorted([*files, f"{self.source}/sub"]))
        expect_equal("-find", sorted(found), files)
        expect_equal("-count", counted[:3], ["2", str(len(TREE)), str(size)])
        expect_equal("-du", sum(map(int, sizes[::3])), size)


class Merge(Scenario):
    def prepare(self):
        self.upload(TREE)

    def operate(self):
        self.dfs("-getmerge", f"{self.remote}/sub", self.local / "merged")

    def check(self, result):
        expect_equal("the merged file", read_tree(self.local).get("merged"), "sub/e\nsub/f\n")


class GetExisting(Scenario):
    """Without -f, a local file is never replaced."""

    def prepare(self):
        self.upload({"file": "new\n"})
        write_tree(self.local, {"file": "old\n"})

    def operate(self):
        return self.cluster.run("tusk", "dfs", "-get", f"{self.remote}/file", self.local).returncode

    def check(self, result):
        expect_equal("the local file", read_tree(self.local).get("file"), "old\n")
        expect_equal("the exit code", result, 1)


class MoveFromLocal(Scenario):
    def prepare(self):
        write_tree(self.local / "tree", TREE)
        self.dfs("-mkdir", self.remote)

    def operate(self):
        self.dfs("-moveFromLocal", "-f", self.local / "tree", self.remote)

    def check(self, result):
        expect_old_or_new(self.download("tree"), TREE, TREE)
        expect_equal("the source", read_tree(self.local / "tree"), {})

    def check_failure(self, error):
        expect_old_or_new(read_tree(self.local / "tree") | self.download("tree"), TREE, TREE)
        return not (self.local / "tree").exists()


class MoveToLocal(MoveFromLocal):
    def prepare(self):
        self.upload(below("tree", TREE))

    def operate(self):
        self.dfs("-moveToLocal", "-f", f"{self.remote}/tree", self.local)

    def check(self, result):
        expect_old_or_new(read_tree(self.local / "tree"), TREE, TREE)
        expect_equal("the source", self.download(), {})

    def check_failure(self, error):
        super().check_failure(error)
        return not self.download()


class Copy(Scenario):
    """Each file of the target is always its old or its new version."""
    old = TREE | {"a.txt": "A\n", "sub/e.txt": "old\n"}

    def prepare(self):
        self.upload(below("from/tree", TREE) | below("tree", self.old))

    def operate(self):
        self.dfs("-cp", "-f", "-p", f"{self.remote}/from/tree", self.remote)

    def check(self, result):
        expect_equal("the copy", self.download("tree"), TREE)

    def check_failure(self, error):
        expect_old_or_new(self.download("tree"), self.old, TREE)


class Append(Scenario):
    def prepare(self):
        self.upload({"log": "old\n"})
        write_tree(self.local, {"more": "new\n"})

    def operate(self):
        self.dfs("-appendToFile", self.local / "more", f"{self.remote}/log")

    def check(self, result):
        expect_equal("the file", self.download(), {"log": "old\nnew\n"})

    def check_failure(self, error):
        self.tusk("debug", "recoverLease", "-path", f"{self.remote}/log")
        text = self.download().get("log")
        expect_equal("the file", text, "old\n", "old\nnew\n")
        return "new" in text


class Remove(Scenario):
    """With -f, a missing file is no error, so a failed look-up is easily taken for success."""

    def prepare(self):
        self.upload(TREE | {"kept": "kept\n"})

    def operate(self):
        self.dfs("-rm", "-r", "-f", f"{self.remote}/*.txt", f"{self.remote}/sub")

    def check(self, result):
        expect_equal("what is left", self.download(), {"kept": "kept\n"})


class Distcp(Copy):
    old = Copy.old | {"sub/extra.txt": "extra\n"}
    flags: tuple[str, ...] = ("--local",)

    def operate(self):
        self.tusk("distcp", *self.flags, "-update", "-delete", f"{self.remote}/from/tree", f"{self.remote}/tree")


class DistcpJob(Distcp):
    flags = ()


class DistcpOpenFile(Scenario):
    def set_up(self):
        self.source = self.leave_open_file(LINES)

    def prepare(self):
        self.operate()

    def operate(self):
        self.tusk("distcp", "--local", "-update", self.source, self.remote)

    def check(self, result):
        expect_equal("the copy", [text for name, text in self.download().items() if name.endswith(".log") and name[0] != "."], [LINES])

    def check_failure(self, error):
        self.check(None)
