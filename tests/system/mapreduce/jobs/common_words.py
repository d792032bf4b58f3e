"""The most common words but those of a file that goes along: two steps, a combiner, counters, and values of JSON in between."""
import re

from mrjob.job import MRJob
from mrjob.protocol import JSONProtocol, TextValueProtocol
from mrjob.step import MRStep


class CommonWords(MRJob):
    INPUT_PROTOCOL = TextValueProtocol
    INTERNAL_PROTOCOL = JSONProtocol
    OUTPUT_PROTOCOL = JSONProtocol

    def configure_args(self):
        super().configure_args()
        self.add_file_arg("--without", help="words to leave out, one a line")
        self.add_passthru_arg("--most", type=int, default=10)

    def steps(self):
        return [
            MRStep(mapper_init=self.read_words, mapper=self.split, combiner=self.add, reducer=self.add),
            MRStep(mapper=self.to_one, reducer=self.choose),
        ]

    def read_words(self):
        with open(self.options.without, encoding="utf-8") as words:
            self.left_out = set(words.read().split())

    def split(self, _, line):
        self.increment_counter("text", "lines")
        for word in re.findall(r"\w+", line.lower()):
            if word in self.left_out:
                self.increment_counter("text", "left out")
            else:
                yield word, 1

    def add(self, word, counts):
        yield word, sum(counts)

    def to_one(self, word, count):
        yield None, [count, word]

    def choose(self, _, words):
        for count, word in sorted(words, reverse=True)[: self.options.most]:
            yield word, count


if __name__ == "__main__":
    CommonWords.run()
