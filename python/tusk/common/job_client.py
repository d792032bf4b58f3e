"""What is known of a stream after it was submitted."""

from dataclasses import dataclass

from tusk import _unsupported

_ACCUMULATORS = "there are no accumulators; write the values to a side output"


@_unsupported.lacking_methods({"get_accumulator_result get_all_accumulator_results": _ACCUMULATORS})
@dataclass(frozen=True)
class JobExecutionResult:
    _name: str
    _runtime_ms: int

    def get_job_id(self) -> str:
        """Returns the stream's name, which the subcommands of `tusk stream` take."""
        return self._name

    def get_net_runtime(self) -> int:
        return self._runtime_ms


@_unsupported.lacking_methods({
    "get_accumulators": _ACCUMULATORS,
    "get_job_status get_job_execution_result": "use `tusk stream status NAME`, or execute() to wait for the end",
    "cancel": "use `tusk stream cancel NAME`",
    "stop_with_savepoint trigger_savepoint": "use `tusk stream savepoint NAME` and `tusk stream stop NAME`",
})
@dataclass(frozen=True)
class JobClient:
    _name: str

    def get_job_id(self) -> str:
        """Returns the stream's name, which the subcommands of `tusk stream` take."""
        return self._name
