"""Options as text, by name."""

from __future__ import annotations

from collections.abc import Mapping
from typing import Any, Self

from tusk._unsupported import lacking_methods


@lacking_methods({"get_bytearray set_bytearray parse_list_value": "no option of a stream has such a value"})
class Configuration:
    def __init__(self, other: Configuration | None = None) -> None:
        self._options: dict[str, str] = {} if other is None else other.to_dict()

    @classmethod
    def from_dict(cls, map: Mapping[str, Any]) -> Self:
        configuration = cls()
        for key, value in map.items():
            configuration._options[key] = str(value).lower() if isinstance(value, bool) else str(value)
        return configuration

    def get_string(self, key: str, default_value: str) -> str:
        return self._options.get(key, default_value)

    def set_string(self, key: str, value: str) -> Self:
        self._options[key] = value
        return self

    def get_integer(self, key: str, default_value: int) -> int:
        return int(self._options.get(key, default_value))

    def set_integer(self, key: str, value: int) -> Self:
        return self.set_string(key, str(value))

    def get_float(self, key: str, default_value: float) -> float:
        return float(self._options.get(key, default_value))

    def set_float(self, key: str, value: float) -> Self:
        return self.set_string(key, str(value))

    def get_boolean(self, key: str, default_value: bool) -> bool:
        text = self._options.get(key, str(default_value)).lower()
        if text not in ("true", "false"):
            raise ValueError(f"the option {key} must be true or false, but it is {text!r}")
        return text == "true"

    def set_boolean(self, key: str, value: bool) -> Self:
        return self.set_string(key, "true" if value else "false")

    def key_set(self) -> set[str]:
        return set(self._options)

    def contains_key(self, key: str) -> bool:
        return key in self._options

    def remove_config(self, key: str) -> bool:
        return self._options.pop(key, None) is not None

    def add_all(self, other: Configuration, prefix: str | None = None) -> Self:
        self._options.update({(prefix or "") + key: value for key, value in other._options.items()})
        return self

    def add_all_to_dict(self, target_dict: dict[str, str]) -> None:
        target_dict.update(self._options)

    def to_dict(self) -> dict[str, str]:
        return dict(self._options)
