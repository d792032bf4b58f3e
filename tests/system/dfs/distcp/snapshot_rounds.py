"""Random changes of a tree, each round of which is copied with -diff. The target must then equal the source's snapshot."""
from __future__ import annotations

import random
import unittest

from local_cluster import LocalCluster
from web_files import WebFiles

# Few names make for renames onto names that were just given up.
NAMES = "abcd"


def change_randomly(files: WebFiles, top: str, chance: random.Random) -> str:
    def paths_below(path: str) -> list[tuple[str, bool]]:
        children = [(f"{path}/{child['pathSuffix']}", child["type"] == "DIRECTORY") for child in files.children(path)]
        return children + [below for child, is_directory in children if is_directory for below in paths_below(child)]

    present = dict(paths_below(top))
    free = [f"{directory}/{name}" for directory in (top, *filter(present.__getitem__, present)) for name in NAMES if f"{directory}/{name}" not in present]
    old, new = chance.choice(list(present) or [""]), chance.choice(free or [""])
    kind = chance.choice(("file", "file", "directory", "directory", "rename", "rename", "rename", "delete", "append", "permission"))
    if kind == "file" and new:
        files.write(new, chance.randbytes(4))
    elif kind == "directory" and new:
        files.make(f"{new}/")
    elif kind == "rename" and old and new and not new.startswith(f"{old}/"):
        files.rename(old, new)
    elif kind == "delete" and old:
        files.delete(old)
    elif kind == "append" and old and not present[old]:
        files.append(old, chance.randbytes(2))
    elif kind == "permission" and old:
        files.change("SETPERMISSION", old, permission=chance.choice(("700", "750", "755")))
    else:
        return "nothing"
    return f"{kind} {old} {new}"


def comparable(files: WebFiles, top: str) -> dict[str, str]:
    """Leaves out the times of directories. A difference does not name a directory in which a file has only come and gone."""
    return {path: text if "bytes" in text else text.split(" time ")[0] for path, text in files.tree(top, all_times=True).items()}


def check_rounds(test: unittest.TestCase, cluster: LocalCluster, source: WebFiles, uri: str, target: WebFiles, chance: random.Random, rounds: int) -> None:
    """`uri` names the source's /s."""
    source.make("/s/")
    target.make("/t/")
    source.snapshot("/s", "0")
    for number in range(rounds):
        target.snapshot("/t", str(number))
        changes = [change_randomly(source, "/s", chance) for _ in range(12)]
        source.snapshot("/s", str(number + 1))
        done = cluster.run("tusk", "distcp", "-update", "-ppt", "-diff", str(number), str(number + 1), uri, target.root + "/t")
        test.assertEqual(done.returncode, 0, f"{done.stderr} after {changes}")
        test.assertEqual(comparable(target, "/t"), comparable(source, f"/s/.snapshot/{number + 1}"), changes)
    target.snapshot("/t", str(rounds))
    test.assertIn("is newer than", cluster.refused("distcp", "-update", "-diff", str(rounds), "1", uri, target.root + "/t"))
