"""Tells which files are newer than the clang-tidy and mypy checks. Older files are exempt from both, also after a move or a rename."""

import subprocess
import sys
from pathlib import Path

ROOT = Path(__file__).resolve().parents[2]
# The last commit without the two checks.
BASELINE = "f5d8d27c"


def git(root: Path, *arguments: str) -> str:
    return subprocess.run(["git", "-C", root, *arguments], check=True, stdout=subprocess.PIPE, text=True).stdout


def committed_descendants(root: Path, baseline: str) -> set[str]:
    """Follows the baseline's files through each commit that renames them. This finds files that were rewritten before or after their move."""
    names = set(git(root, "ls-tree", "-r", "--name-only", baseline).splitlines())
    renames = git(root, "log", "--reverse", "--topo-order", "--format=", "--name-status", "--find-renames", "-l0", "--diff-filter=R", f"{baseline}..")
    for line in filter(None, renames.splitlines()):
        _, old, new = line.split("\t")
        if old in names:
            names.add(new)
    return names


def new_files(root: Path, baseline: str) -> list[str]:
    """Returns the files of the working tree, committed or not, that descend from no file of the baseline commit."""
    if subprocess.run(["git", "-C", root, "cat-file", "-e", f"{baseline}^{{commit}}"], check=False, capture_output=True).returncode != 0:
        if git(root, "rev-parse", "--is-shallow-repository").strip() != "true":
            sys.exit(f"lint: cannot tell new files from old ones, because this repository has no commit {baseline}; use a clone with the full history")
        print(f"lint: skipped, because this shallow clone lacks the commit {baseline}; run `git fetch --unshallow` to check new files")
        return []
    # A moved file stays exempt while 30% of it is unchanged. Git's default of 50% loses small files whose includes have moved, too.
    added = git(root, "diff", "-z", "--name-only", "--find-renames=30%", "-l0", "--diff-filter=A", baseline)
    untracked = git(root, "ls-files", "-z", "--others", "--exclude-standard")
    names = set((added + untracked).split("\0")) - committed_descendants(root, baseline)
    return sorted(name for name in names if (root / name).is_file())
