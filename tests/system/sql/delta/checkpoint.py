"""Delta Lake's checkpoints as the lines of a log, and back.

usage: checkpoint.py lines OUT FILE...    Parquet to lines
       checkpoint.py parquet OUT FILE     lines to Parquet
"""

import json
import sys
from pathlib import Path

import pyarrow as pa
import pyarrow.parquet as pq

TEXTS = pa.map_(pa.string(), pa.string())
DELETION_VECTOR = pa.struct(
    {
        "storageType": pa.string(),
        "pathOrInlineDv": pa.string(),
        "offset": pa.int32(),
        "sizeInBytes": pa.int32(),
        "cardinality": pa.int64(),
    }
)
SCHEMA = pa.schema(
    {
        "txn": pa.struct({"appId": pa.string(), "version": pa.int64(), "lastUpdated": pa.int64()}),
        "add": pa.struct(
            {
                "path": pa.string(),
                "partitionValues": TEXTS,
                "size": pa.int64(),
                "modificationTime": pa.int64(),
                "dataChange": pa.bool_(),
                "stats": pa.string(),
                "tags": TEXTS,
                "deletionVector": DELETION_VECTOR,
            }
        ),
        "remove": pa.struct(
            {
                "path": pa.string(),
                "deletionTimestamp": pa.int64(),
                "dataChange": pa.bool_(),
                "extendedFileMetadata": pa.bool_(),
                "partitionValues": TEXTS,
                "size": pa.int64(),
                "deletionVector": DELETION_VECTOR,
            }
        ),
        "metaData": pa.struct(
            {
                "id": pa.string(),
                "name": pa.string(),
                "description": pa.string(),
                "format": pa.struct({"provider": pa.string(), "options": TEXTS}),
                "schemaString": pa.string(),
                "partitionColumns": pa.list_(pa.string()),
                "configuration": TEXTS,
                "createdTime": pa.int64(),
            }
        ),
        "protocol": pa.struct(
            {
                "minReaderVersion": pa.int32(),
                "minWriterVersion": pa.int32(),
                "readerFeatures": pa.list_(pa.string()),
                "writerFeatures": pa.list_(pa.string()),
            }
        ),
    }
)


def to_lines(out: Path, files: list[str]) -> None:
    """Maps become objects; columns that are null in a row are left out."""
    with out.open("w") as lines:
        for file in files:
            for row in pq.read_table(file).to_pylist(maps_as_pydicts="strict"):
                action = {kind: value for kind, value in row.items() if value is not None}
                lines.write(json.dumps(action, default=str) + "\n")


def to_parquet(out: Path, file: str) -> None:
    rows = [json.loads(line) for line in Path(file).read_text().splitlines()]
    pq.write_table(pa.Table.from_pylist(rows, schema=SCHEMA), out)


if __name__ == "__main__":
    if sys.argv[1] == "lines":
        to_lines(Path(sys.argv[2]), sys.argv[3:])
    else:
        to_parquet(Path(sys.argv[2]), sys.argv[3])
