from abc import ABC, abstractmethod


class TimerService(ABC):
    """Times, and the timers of the current key. A key has at most one timer of each kind for each millisecond."""

    @abstractmethod
    def current_processing_time(self) -> int:
        """Returns the clock of the current batch, which is the same for all its records."""

    @abstractmethod
    def current_watermark(self) -> int: ...

    @abstractmethod
    def register_processing_time_timer(self, timestamp: int) -> None: ...

    @abstractmethod
    def register_event_time_timer(self, timestamp: int) -> None: ...

    @abstractmethod
    def delete_processing_time_timer(self, timestamp: int) -> None: ...

    @abstractmethod
    def delete_event_time_timer(self, timestamp: int) -> None: ...
