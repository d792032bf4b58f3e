"""Sends functions and classes from the client to the workers.

cloudpickle sends the classes of the main script by value. Records and state are written by the plain pickle module, which is faster and
refers to a class by its name, so that a changed program applies its new code to stored objects. A worker therefore gives each class its name.
"""

import importlib
import io
import marshal
import pickle
import types
from pathlib import Path
from typing import TYPE_CHECKING, Any

# An installation of Tusk has a private copy, because the system's may be missing or too old.
if TYPE_CHECKING or not Path(__file__).with_name("cloudpickle").is_dir():
    import cloudpickle
else:
    from tusk._runtime import cloudpickle

CLOUDPICKLE_DIRECTORY = Path(cloudpickle.__file__).parent

# The classes that this process has shipped, by the module and name under which a worker pickles their objects.
_shipped: dict[tuple[str, str], type] = {}


def _name_in_worker(cls: type) -> str:
    return cls.__qualname__.replace(".<locals>.", "__")


class _Packer(cloudpickle.CloudPickler):
    def __init__(self, file: io.BytesIO) -> None:
        super().__init__(file)
        self.classes: list[type] = []

    def reducer_override(self, obj: Any) -> Any:
        # From 3.1.3 on, cloudpickle drops the names of files, which tracebacks need.
        if isinstance(obj, types.CodeType):
            return marshal.loads, (marshal.dumps(obj),)
        if isinstance(obj, type) and (obj.__module__ == "__main__" or "<locals>" in obj.__qualname__):
            self.classes.append(obj)
        return super().reducer_override(obj)


def pack(value: Any, what: str) -> bytes:
    """Takes a copy now, as PyFlink does, so that later changes of variables do not reach the function."""
    file = io.BytesIO()
    packer = _Packer(file)
    try:
        packer.dump(value)
        packer.dump([(cls, _name_in_worker(cls)) for cls in packer.classes])
    except (pickle.PicklingError, TypeError) as error:
        raise TypeError(f"{what} cannot be sent to the tasks: {error}; create connections, files and locks in open()") from error
    _shipped.update({(cls.__module__, _name_in_worker(cls)): cls for cls in packer.classes})
    return file.getvalue()


def unpack(data: bytes) -> Any:
    """For workers only."""
    unpickler = pickle.Unpickler(io.BytesIO(data))
    value = unpickler.load()
    for cls, name in unpickler.load():
        _register(cls, name)
    return value


def _register(cls: type, name_in_worker: str) -> None:
    cls.__qualname__ = name_in_worker
    owner: Any = importlib.import_module(cls.__module__)
    *outer_names, name = cls.__qualname__.split(".")
    for outer in outer_names:
        if not hasattr(owner, outer):
            setattr(owner, outer, types.SimpleNamespace())
        owner = getattr(owner, outer)
    setattr(owner, name, cls)


class _ResultUnpickler(pickle.Unpickler):
    def find_class(self, module: str, name: str) -> Any:
        return _shipped.get((module, name)) or super().find_class(module, name)


def load_result(data: bytes) -> Any:
    """Reads in the client a record that a worker has pickled."""
    return _ResultUnpickler(io.BytesIO(data)).load()
