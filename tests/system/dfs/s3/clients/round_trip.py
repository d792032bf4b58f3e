"""boto3 with its defaults; see test_s3_clients.py."""
import io
import sys
from pathlib import Path

import boto3
import botocore.exceptions

s3, bucket = boto3.client("s3"), sys.argv[1]
try:
    for file in map(Path, sys.argv[2:]):
        s3.put_object(Bucket=bucket, Key="whole", Body=file.read_bytes())
        s3.upload_file(str(file), bucket, "parts")
        s3.copy({"Bucket": bucket, "Key": "parts"}, bucket, f"python/{file.name}")
        for key in "whole", "parts":
            s3.download_fileobj(bucket, key, copy := io.BytesIO())
            assert copy.getvalue() == file.read_bytes() == s3.get_object(Bucket=bucket, Key=key)["Body"].read()
    s3.delete_objects(Bucket=bucket, Delete={"Objects": [{"Key": "whole"}, {"Key": "parts"}]})
    print("done")
except botocore.exceptions.ClientError as error:
    print("refused" if error.response["Error"]["Code"] == "AccessDenied" else error)
