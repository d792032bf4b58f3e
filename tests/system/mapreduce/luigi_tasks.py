"""A text, and how often each of its words occurs. Apart from the program that runs them: luigi sends tasks to the nodes by their module's name."""
import luigi
from luigi.contrib.hadoop import JobTask
from luigi.contrib.hdfs import HdfsTarget

LINES = [f"word{number % 7} word{number % 3} übung" for number in range(1000)]


class Text(luigi.Task):
    def output(self):
        return HdfsTarget("/luigi/text")

    def run(self):
        with self.output().open("w") as text:
            for line in LINES:
                text.write(line + "\n")


class CountWords(JobTask):
    n_reduce_tasks = 2

    def requires(self):
        return Text()

    def output(self):
        return HdfsTarget("/luigi/counts")

    def mapper(self, line):
        self.incr_counter("text", "lines", 1)
        for word in line.split():
            yield word, 1

    def combiner(self, word, counts):
        yield word, sum(counts)

    def reducer(self, word, counts):
        yield word, sum(counts)
