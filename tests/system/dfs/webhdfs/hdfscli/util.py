"""What HdfsCLI's own tests import as test.util, which its package leaves out: a client whose root is emptied before each test."""
import os

from hdfs import InsecureClient


def save_config(config, path=None):
    with open(path or config.path, "w") as out:
        config.write(out)


class _IntegrationTest:
    client = None

    @classmethod
    def setup_class(cls):
        cls.client = InsecureClient(os.environ["HDFSCLI_TEST_URL"], user="root", root="hdfscli")
        cls.client.delete("", recursive=True)

    def setup_method(self):
        self.client.delete("", recursive=True)

    def _read(self, path, encoding=None):
        with self.client.read(path, encoding=encoding) as reader:
            return reader.read()

    def _write(self, path, data, encoding=None):
        self.client.write(path, data, encoding=encoding, overwrite=True)

    def _exists(self, path):
        return self.client.status(path, strict=False) is not None
