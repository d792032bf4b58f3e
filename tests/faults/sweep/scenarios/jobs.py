"""Scenarios of MapReduce jobs."""
from collections import Counter

from scenario import Scenario, expect_equal


class WordCount(Scenario):
    daemons = ("jobtracker", "tasktracker")
    texts: tuple[str, ...] = ("to be or\n", "not to be\n")

    def set_up(self):
        self.source = self.remote
        self.upload({f"{number}.txt": text for number, text in enumerate(self.texts)})

    def prepare(self):
        self.dfs("-mkdir", self.remote)

    def operate(self):
        self.run("wordcount", self.source, f"{self.remote}/out")

    def expected_lines(self):
        return [f"{word}\t{count}" for word, count in Counter("".join(self.texts).split()).items()]

    def check(self, result):
        output = self.download("out")
        expect_equal("_SUCCESS", output.get("_SUCCESS"), "")
        expect_equal("the output", sorted("".join(output.values()).splitlines()), sorted(self.expected_lines()))

    def check_failure(self, error):
        is_published = bool(self.download("out"))
        if is_published:
            self.check(None)
        return is_published


class SpillingSort(WordCount):
    """The input exceeds the memory of both the map and the reduce task."""
    texts = tuple("".join(f"{key}\t{'x' * 1000}\n" for key in range(first, 2400, 2)) for first in (0, 1))

    def operate(self):
        self.tusk("job", "streaming", "-D", "mapreduce.sort_bytes=1m", "-D", "mapreduce.merge_bytes=1m", "-input", self.source,
                  "-output", f"{self.remote}/out", "-mapper", "cat", "-reducer", "cat")

    def expected_lines(self):
        return "".join(self.texts).splitlines()
