"""Each visitor's pages in the order of their times: sorted values; what a page is called stands in an archive that goes along."""
import json

from mrjob.job import MRJob
from mrjob.protocol import JSONProtocol, TextValueProtocol


class Visits(MRJob):
    SORT_VALUES = True
    INPUT_PROTOCOL = TextValueProtocol
    OUTPUT_PROTOCOL = JSONProtocol

    def configure_args(self):
        super().configure_args()
        self.add_passthru_arg("--names")

    def mapper_init(self):
        with open(self.options.names, encoding="utf-8") as names:
            self.names = json.load(names)

    def mapper(self, _, line):
        time, visitor, page = line.split()
        yield visitor, [f"{int(time):08}", self.names[page]]

    def reducer(self, visitor, visits):
        yield visitor, [page for _, page in visits]


if __name__ == "__main__":
    Visits.run()
