"""Copies whose result must be that of Hadoop's DistCp. Sources are below /s, and targets below /t, possibly of another file system."""
from __future__ import annotations

from collections.abc import Callable
from dataclasses import dataclass
from pathlib import Path

from web_files import MIB, WebFiles, noise

OLD_MS = 1_000_000_000_000
Setup = Callable[[WebFiles, WebFiles], None]


def plain(source: WebFiles, target: WebFiles) -> None:
    source.make("/s/a/1", "/s/a/d/2", "/s/a/none/", "/s/b/3", "/s/f")
    target.make("/t/")


def populated(source: WebFiles, target: WebFiles) -> None:
    plain(source, target)
    source.make("/s/a/equal")
    target.write("/t/equal", "/s/a/equal", permission="600")
    target.write("/t/1", "/S/A/1")
    target.write("/t/d/2", "longer than the source")
    target.write("/t/a/1", "was there")
    target.make("/t/extra", "/t/d/extra.tmp", "/t/gone/deep/file", "/t/kept.tmp")


def with_attributes(source: WebFiles, target: WebFiles) -> None:
    plain(source, target)
    source.write("/s/a/1", noise(MIB + 5), blocksize=MIB, replication=2, permission="640")
    source.write("/s/a/empty", b"", permission="400")
    source.change("SETPERMISSION", "/s/a/d", permission="1770")
    source.change("SETPERMISSION", "/s/a", permission="711")
    source.change("MODIFYACLENTRIES", "/s/a/d", aclspec="user:bob:r-x,default:group:staff:rwx")
    source.change("MODIFYACLENTRIES", "/s/a/d/2", aclspec="user:bob:rw-")
    for number, path in enumerate(("/s/a", "/s/a/1", "/s/a/d", "/s/a/d/2", "/s/a/empty")):
        source.change("SETOWNER", path, owner=f"user{number}", group=f"group{number}")
        source.change("SETXATTR", path, flag="CREATE", **{"xattr.name": "user.number", "xattr.value": f"0x00ff0{number}"})
        source.change("SETTIMES", path, modificationtime=OLD_MS + number)
    source.change("SETXATTR", "/s/a/1", flag="CREATE", **{"xattr.name": "trusted.flag"})


def with_attributes_and_copy(source: WebFiles, target: WebFiles) -> None:
    with_attributes(source, target)
    target.write("/t/1", noise(MIB + 5))
    target.write("/t/d/2", "/s/a/d/2", replication=1)


def with_times(source: WebFiles, target: WebFiles) -> None:
    for name, offset in (("newer", 1), ("older", -1), ("as_old", 0)):
        source.write(f"/s/a/{name}", "source")
        source.change("SETTIMES", f"/s/a/{name}", modificationtime=OLD_MS + offset)
        target.write(f"/t/{name}", "target")
        target.change("SETTIMES", f"/t/{name}", modificationtime=OLD_MS)


def grown(source: WebFiles, target: WebFiles) -> None:
    for name in ("grown", "rewritten", "shrunk"):
        source.write(f"/s/a/{name}", noise(3000))
    target.make("/t/")
    target.write("/t/grown", noise(3000)[:1024], permission="600")
    target.write("/t/rewritten", noise(1024, seed=1), permission="600")
    target.write("/t/shrunk", noise(3000) + b"more", permission="600")


def large(source: WebFiles, target: WebFiles) -> None:
    source.write("/s/a/uneven", noise(5 * MIB + 1), blocksize=MIB)
    source.write("/s/a/even", noise(4 * MIB), blocksize=MIB)
    target.write("/t/even", noise(4 * MIB, seed=1), blocksize=MIB)


def odd_names(source: WebFiles, target: WebFiles) -> None:
    source.make(*(f"/s/a/{name}" for name in ("a b", "a+b", "k=v&w", "100%", "a%20b", "ü/日本", "a;b", "a,b", "#?", "[x]", "{y}*", ".hidden", "_SUCCESS")))
    target.make("/t/")


def with_list(source: WebFiles, target: WebFiles) -> None:
    plain(source, target)
    source.write("/s/list", f"{source.url('/s/a/d')}\n{source.url('/s/f')}\n")


def with_conflict(source: WebFiles, target: WebFiles) -> None:
    source.make("/s/a/x")
    target.make("/t/x/inside", "/t/extra")


def with_duplicates(source: WebFiles, target: WebFiles) -> None:
    source.make("/s/a/x", "/s/b/x")
    target.make("/t/")


def with_snapshots(source: WebFiles, target: WebFiles) -> None:
    for path in ("same", "changed", "deleted", "x", "y", "dir/in", "dir/changed", "dir/deleted", "tree/deep/file", "replaced/file", "moved"):
        source.write(f"/s/a/{path}", path)
        target.write(f"/t/{path}", path)
    source.snapshot("/s/a", "old")
    target.snapshot("/t", "old")
    source.append("/s/a/changed", b" more")
    source.append("/s/a/dir/changed", b" more")
    for path in ("deleted", "dir/deleted", "tree", "replaced"):
        source.delete(f"/s/a/{path}")
    source.make("/s/a/replaced", "/s/a/dir/created", "/s/a/new/deep/file")
    for path, new_path in (("x", "z"), ("y", "x"), ("z", "y"), ("dir", "renamed"), ("moved", "new/moved")):
        source.rename(f"/s/a/{path}", f"/s/a/{new_path}")
    source.snapshot("/s/a", "new")
    source.make("/s/a/later")


def with_changed_target(source: WebFiles, target: WebFiles) -> None:
    with_snapshots(source, target)
    target.make("/t/own")


@dataclass(frozen=True)
class Scenario:
    """In `words`, FILTERS stands for a local file with `filters`."""

    words: str
    setup: Setup = plain
    filters: str = ""

    @property
    def name(self) -> str:
        return " ".join(filter(None, (f"{self.setup.__name__}:", self.words, *self.filters.split())))

    def arguments(self, source: str, target: str, scratch: Path) -> list[str]:
        """`source` and `target` are what comes before /s and /t."""
        filters = scratch / f"filters-{abs(hash(self.filters))}"
        filters.write_text(self.filters)
        return [source + word if word.startswith("/s") else target + word if word.startswith("/t") else str(filters) if word == "FILTERS" else word
                for word in self.words.split()]


SCENARIOS = (
    *(Scenario(f"{flag} {sources} {target}".strip()) for flag in ("", "-update") for sources in ("/s/a", "/s/f", "/s/a /s/b /s/f") for target in ("/t", "/t/new/er")),
    Scenario("-overwrite /s/a /s/b /t"), Scenario("/s/* /t/new"), Scenario("/s/b* /t/new"), Scenario("/s/{a,b}/[0-9] /t"), Scenario("/s/a/none /t/new"),
    Scenario("/s/missing /t"), Scenario("/s/a /s/missing* /t"),
    Scenario("/s/a /t", populated), Scenario("-update /s/a /t", populated), Scenario("-overwrite /s/a /t", populated),
    Scenario("-update -delete /s/a /t", populated), Scenario("-overwrite -delete /s/a /s/b /t", populated), Scenario("-delete /s/a /t", populated),
    Scenario("/s/f /t/1", populated), Scenario("/s/a /t/1", populated), Scenario("-update -delete /s/f /t/d", populated),
    Scenario("-filters FILTERS /s/a /t/new", filters=".*/1\n.*/d\n.*none.*\n"), Scenario("-filters FILTERS /s/a /t/new", filters="1\n"),
    Scenario("-update -delete -filters FILTERS /s/a /t", populated, filters=".*\\.tmp\n.*/(s/a|t)/1\n"),
    Scenario("-atomic /s/a /t/new"), Scenario("-atomic /s/f /t/new"), Scenario("-atomic /s/a /s/b /t/new"), Scenario("-atomic /s/a /t"),
    Scenario("-f /s/list /t", with_list), Scenario("-update /s/a /s/b /t", with_duplicates), Scenario("-update -delete /s/a /t", with_conflict),
    Scenario("/s/a /t", odd_names),
    *(Scenario(f"{flag} /s/a /t", with_attributes) for flag in ("-pb", "-p", "-pbugp", "-pba", "-pbxt", "-prbugpcaxt")),
    Scenario("-update -prbugpaxt /s/a /t", with_attributes_and_copy), Scenario("-update -updateRoot -pbugpt /s/a /t", with_attributes_and_copy),
    Scenario("-update -skipcrccheck /s/a /t", with_times), Scenario("-update -append /s/a /t", grown),
    Scenario("-update -pb -blocksperchunk 2 -m 3 /s/a /t", large),
    Scenario("-update -diff old new /s/a /t", with_snapshots), Scenario("-update -diff old . /s/a /t", with_snapshots),
    Scenario("-update -diff old new /s/a /t", with_changed_target),
)
