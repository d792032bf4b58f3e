"""The errors of this package."""


class UnsupportedError(NotImplementedError):
    """The program uses something that PyFlink has and Tusk does not."""

    def __init__(self, name: str, advice: str) -> None:
        super().__init__(name, advice)
        self.name, self.advice = name, advice

    def __str__(self) -> str:
        return f"{self.name} is not supported by Tusk: {self.advice}"


class StreamError(RuntimeError):
    """A stream was refused, or has ended with an error."""
