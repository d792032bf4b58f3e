"""What replies and failed calls must look like."""
from collections.abc import Callable
from dataclasses import dataclass
from typing import Any

import grpc
from google.cloud.bigquery_storage_v1 import types
from google.rpc import code_pb2, error_details_pb2, status_pb2
from write_api import storage_code


def expect(what: str, found: object, expected: object) -> None:
    assert found == expected, f"{what}: found {found!r}, expected {expected!r}"


@dataclass
class Refusal:
    code: str
    detail: str  # the code of the StorageError, if there is one
    text: str
    wait: float | None  # the seconds of the RetryInfo

    def check(self, code: str, detail: str | None, *words: str) -> "Refusal":
        """`code` may be several, with | between them. `detail`: None is any, "" is none."""
        assert self.code in code.split("|") and detail in (None, self.detail), f"found {self}, expected {code} / {detail}"
        assert self.text, f"{self} has no text"
        for word in words:
            assert word in self.text, f"{self} does not say {word!r}"
        return self


def refusal_of(status: Any) -> Refusal:
    storage, retry = types.StorageError.pb()(), error_details_pb2.RetryInfo()
    detail = storage_code(storage) if any(one.Unpack(storage) for one in status.details) else ""
    wait = retry.retry_delay.ToNanoseconds() / 1e9 if any(one.Unpack(retry) for one in status.details) else None
    return Refusal(code_pb2.Code.Name(status.code), detail, status.message, wait)


def refusal_of_call(error: grpc.RpcError) -> Refusal:
    status = status_pb2.Status.FromString(dict(error.trailing_metadata() or ()).get("grpc-status-details-bin", b""))
    status.code, status.message = error.code().value[0], error.details()
    return refusal_of(status)


def accepted(reply: Any, offset: int | None = None) -> Any:
    """`offset`: None on a default stream, whose replies have none."""
    assert reply.WhichOneof("response") == "append_result" and not reply.row_errors, f"not appended: {reply.error.message} {list(reply.row_errors)[:3]}"
    expect("the offset of the reply", reply.append_result.offset.value if reply.append_result.HasField("offset") else None, offset)
    return reply


def refused(reply: Any, code: str, detail: str | None = None, *words: str) -> Refusal:
    assert reply.HasField("error"), f"appended, expected {code}"
    return refusal_of(reply.error).check(code, detail, *words)


def bad_rows(reply: Any, indexes: list[int], *words: str) -> None:
    """Without a StorageError, behind which Java's client would not look for the list."""
    assert reply.HasField("error"), f"appended, expected errors of the rows {indexes}"
    assert [error.index for error in reply.row_errors] == indexes, f"expected errors of the rows {indexes}, found {reply.error.message} {list(reply.row_errors)}"
    refused(reply, "INVALID_ARGUMENT", "")
    for error in reply.row_errors:
        expect("the code of a row error", error.code, types.RowError.RowErrorCode.FIELDS_ERROR)
        assert error.message and all(word in error.message for word in words), f"{error.message!r} does not say {words}"


def fails(call: Callable[[], object], code: str, detail: str | None = None, *words: str) -> Refusal:
    try:
        answer = call()
    except grpc.RpcError as error:
        return refusal_of_call(error).check(code, detail, *words)
    raise AssertionError(f"answered with {answer!r}, expected that the call fails with {code}")


def committed(reply: Any) -> None:
    assert reply.HasField("commit_time") and not reply.stream_errors, f"not committed: {reply}"


def not_committed(reply: Any, errors: dict[str, str]) -> None:
    """`errors`: the code for each stream that is to blame."""
    expect("the streams' errors", sorted((error.entity, storage_code(error)) for error in reply.stream_errors), sorted(errors.items()))
    assert not reply.HasField("commit_time"), "a refused commit has a commit_time"
    assert all(error.error_message for error in reply.stream_errors), f"an error without a text: {reply}"
