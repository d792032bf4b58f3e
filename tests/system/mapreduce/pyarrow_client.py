"""Files through pyarrow, which loads libhdfs from Hadoop's home. usage: pyarrow_client.py HOST PORT"""
import sys

from pyarrow import fs


def check(what, found, expected):
    if found != expected:
        sys.exit(f"pyarrow: {what}: found {found!r}, expected {expected!r}")


def main():
    hdfs = fs.HadoopFileSystem(sys.argv[1], int(sys.argv[2]), replication=1)
    data = bytes(range(256)) * 40_000
    hdfs.create_dir("/pyarrow/deep")
    with hdfs.open_output_stream("/pyarrow/deep/file") as file:
        file.write(data)
    check("the listing", [(info.path, info.size) for info in hdfs.get_file_info(fs.FileSelector("/pyarrow/deep"))], [("/pyarrow/deep/file", len(data))])
    with hdfs.open_input_file("/pyarrow/deep/file") as file:
        check("a piece", file.read_at(100, 5_000_000), data[5_000_000:5_000_100])
        check("the file", file.read(), data)
    hdfs.delete_dir("/pyarrow")
    check("what was deleted", hdfs.get_file_info("/pyarrow").type, fs.FileType.NotFound)
    print(f"pyarrow: {len(data)} bytes there and back")


if __name__ == "__main__":
    main()
