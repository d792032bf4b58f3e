"""A pipeline of luigi with a Hadoop job: a file is written to the DFS, its words are counted, the counts are read. usage: luigi_client.py"""
import sys
from collections import Counter

import luigi
from luigi.contrib.hdfs import HdfsTarget
from luigi_tasks import LINES, CountWords


def check(what, found, expected):
    if found != expected:
        sys.exit(f"luigi: {what}: found {found!r}, expected {expected!r}")


def main():
    check("the pipeline's end", luigi.build([CountWords()], local_scheduler=True, workers=1), True)
    counts = {}
    output = CountWords().output()
    for path in output.fs.listdir(output.path):
        if "/part-" not in path:
            continue
        with HdfsTarget(path).open("r") as part:
            for line in part:
                word, count = line.rstrip("\n").split("\t")
                counts[word] = int(count)
    check("the counts", counts, Counter(word for line in LINES for word in line.split()))
    fs = output.fs
    fs.copy("/luigi/text", "/luigi/copy")
    check("a size", fs.count("/luigi/copy")["content_size"], str(len("".join(line + "\n" for line in LINES).encode())))
    fs.rename("/luigi/copy", "/luigi/moved")
    check("what was moved", (fs.exists("/luigi/copy"), fs.exists("/luigi/moved")), (False, True))
    fs.remove("/luigi", recursive=True, skip_trash=True)
    check("what was removed", fs.exists("/luigi"), False)
    print(f"luigi: {len(counts)} words counted in the DFS")


if __name__ == "__main__":
    main()
