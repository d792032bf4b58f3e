"""Conditions for AsyncRetryStrategy."""

from collections.abc import Sized


def empty_result_predicate(result: Sized | None) -> bool:
    return result is None or len(result) == 0


def has_exception_predicate(error: Exception | None) -> bool:
    return error is not None


def exception_type_predicate(error: Exception | None, expected_error_type: type[Exception]) -> bool:
    return isinstance(error, expected_error_type)
