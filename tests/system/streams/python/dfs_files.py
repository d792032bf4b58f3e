"""The scheme dfs://, as the user ann. secured_test runs this with pandas. Tusk's shell and the local file system give the expected values."""

import os
import pickle
import subprocess
import tempfile
import unittest

import fsspec
import pandas as pd
import pyarrow.parquet as pq

HOME = "/user/ann"
SALES = pd.DataFrame({"item": ["jam", "thé"], "amount": [5, 3]})


def tusk(*words):
    return subprocess.check_output(["tusk", *words])


class Files(unittest.TestCase):
    def test_pandas_and_pyarrow_open_files_by_their_urls(self):
        SALES.to_csv(f"dfs://{HOME}/sales.csv", index=False)
        self.assertEqual(tusk("dfs", "-cat", "sales.csv").decode(), SALES.to_csv(index=False))
        self.assertEqual(tusk("dfs", "-stat", "%u %r", "sales.csv"), b"ann 1\n")
        pd.testing.assert_frame_equal(pd.read_csv(f"dfs://{HOME}/sales.csv"), SALES)
        SALES.to_parquet(f"dfs://{HOME}/sales", partition_cols=["item"])
        self.assertEqual(pd.read_parquet(f"dfs://{HOME}/sales").to_dict(), SALES.to_dict())
        self.assertEqual(pq.read_table(f"fsspec+dfs://{HOME}/sales").to_pydict(), SALES.to_dict("list"))

    def test_calls_do_what_they_do_on_a_local_disk(self):
        def history(files, root):
            def append(path, mode="ab"):
                with files.open(path, mode) as file:
                    file.write(b"more")

            def seek_past_end(path):
                with files.open(path) as file:
                    return file.seek(20), file.read(), file.readinto(bytearray(1)), file.tell(), file.seek(-19, os.SEEK_CUR), file.read(2)

            odd = f"{root}/d/a b#%41+é"
            for number, call in enumerate([
                lambda: files.makedirs(f"{root}/d"), lambda: files.makedirs(f"{root}/d"), lambda: files.mkdir(f"{root}/d"),
                lambda: files.pipe(odd, b"0123"), lambda: append(odd), lambda: append(f"{root}/d/new"), lambda: files.cat_file(odd, 2, -1),
                lambda: files.cat_file(odd, 0, -1), lambda: files.cat(f"{root}/none"), lambda: files.ls(f"{root}/none"), lambda: len(files.ls(odd)),
                lambda: files.cat_file(odd, 20, 30), lambda: files.cat_file(odd, 20), lambda: seek_past_end(odd),
                lambda: append(odd, "xb"), lambda: append(f"{odd}2", "xb"),
                lambda: files.rmdir(f"{root}/d"), lambda: files.cp(odd, f"{root}/copy"), lambda: files.cp(f"{root}/d/new", f"{root}/copy"),
                lambda: files.mv(odd, f"{root}/copy"), lambda: files.mv(f"{root}/copy", f"{root}/d"),
                lambda: files.cp(f"{root}/d", f"{root}/e", recursive=True), lambda: files.rm([f"{root}/d/new"]), lambda: files.rm(f"{root}/d", recursive=True),
            ]):
                try:
                    result = call()
                except OSError as error:
                    result = type(error)
                yield number, result, {name.removeprefix(root): files.cat_file(name) for name in files.find(root)}

        local = history(fsspec.filesystem("file"), self.enterContext(tempfile.TemporaryDirectory()))
        for found, expected in zip(history(pickle.loads(pickle.dumps(fsspec.filesystem("dfs"))), f"{HOME}/calls"), local, strict=True):
            with self.subTest():
                self.assertEqual(found, expected)

    def test_a_growing_file_is_read_beyond_its_listed_size(self):
        files = fsspec.filesystem("dfs")
        with files.open(f"{HOME}/growing", "w") as writer:
            for line in "n12":
                print(line, file=writer, flush=True)
            self.assertEqual(tusk("dfs", "-cat", "growing"), b"n\n1\n2\n")
            self.assertEqual(list(pd.read_csv(f"dfs://{HOME}/growing").n), [1, 2])
            self.assertEqual(files.cat(f"{HOME}/growing"), b"n\n1\n2\n")

    def test_options_of_a_new_file_are_obeyed_or_refused(self):
        files = fsspec.filesystem("dfs")
        for mode, replication in ("x", 2), ("w", 3):
            with files.open(f"{HOME}/replicated", mode, replication=replication) as file:
                file.write(mode)
            self.assertEqual(tusk("dfs", "-stat", "%u %r %b", "replicated").decode(), f"ann {replication} 1\n")
        self.assertRaisesRegex(NotImplementedError, "replication", files.open, f"{HOME}/replicated", "ab", replication=1)
        self.assertRaisesRegex(NotImplementedError, "permission", files.open, f"{HOME}/private", "wb", permission=0o600)

    def test_mistakes_are_refused(self):
        self.assertRaises(PermissionError, SALES.to_csv, "dfs:///sales.csv")
        self.assertRaisesRegex(ValueError, "dfs:///PATH", pd.read_csv, "dfs://namenode:8020/user/ann/sales.csv")

    def test_an_open_file_survives_a_failover(self):
        with fsspec.open(f"dfs://{HOME}/open", "w") as file:
            print("before", file=file, flush=True)
            tusk("cluster", "kill", os.environ["LEADER"])
            print("after", file=file)
        self.assertEqual(fsspec.filesystem("dfs").cat(f"{HOME}/open"), b"before\nafter\n")


# pyarrow sometimes aborts an interpreter that shuts down right after reading through fsspec, even from a local disk.
os._exit(not unittest.main(exit=False).result.wasSuccessful())
