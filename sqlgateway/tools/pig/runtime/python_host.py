"""Runs the functions of one Python file for Pig. The build embeds this text, and python_functions.cc starts it.

Each line of the standard input is JSON, and so is each reply. The first line describes the file. If it names no function, the
reply lists the file's functions. Otherwise each further line has the arguments of many calls, and its reply has their results.
A reply that is a string is an error. A type is a list of its name and the types of its parts.
"""

import ast
import datetime
import decimal
import inspect
import json
import math
import os
import struct
import sys
import traceback
import types
import warnings
from collections.abc import Callable
from typing import Any

UNTYPED = ["bytearray"]
PYTHON_2_NAMES = ("iteritems", "itervalues", "iterkeys", "has_key", "urllib2", "urlparse", "StringIO", "cPickle", "'cmp'", "'reduce'",
                  "BytesWarning", "'decode'", "'dict_keys'", "'dict_values'", "'dict_items'")
PYTHON_2_HINT = "; the file seems to be written for Python 2, which Jython is, but Tusk runs it with Python 3"


def marker(attribute: str) -> Callable[[str], Callable[[Any], Any]]:
    def with_value(value: str) -> Callable[[Any], Any]:
        def mark(function: Any) -> Any:
            setattr(function, attribute, value)
            return function
        return mark
    return with_value


def classic_divide(left: Any, right: Any) -> Any:
    return left // right if isinstance(left, int) and isinstance(right, int) else left / right


def classic_round(number: float, digits: int = 0) -> float:
    with decimal.localcontext(decimal.Context(prec=400, rounding=decimal.ROUND_HALF_UP)):
        return float(round(decimal.Decimal(number), digits))


def returning_list(function: Callable[..., Any]) -> Callable[..., list[Any]]:
    return lambda *arguments: list(function(*arguments))


def classic_filter(test: Any, items: Any) -> Any:
    kept = list(filter(test, items))
    return "".join(kept) if isinstance(items, str) else tuple(kept) if isinstance(items, tuple) else kept


class ClassicDivision(ast.NodeTransformer):
    """Makes / drop the fraction of two integers, as in Python 2. Otherwise a file would run and give other numbers."""

    def visit_BinOp(self, node: ast.BinOp) -> ast.AST:
        self.generic_visit(node)
        if not isinstance(node.op, ast.Div):
            return node
        return ast.copy_location(ast.Call(ast.Name("_classic_divide", ast.Load()), [node.left, node.right], []), node)

    def visit_AugAssign(self, node: ast.AugAssign) -> ast.AST:
        self.generic_visit(node)
        if not isinstance(node.op, ast.Div):
            return node
        current = ast.parse(ast.unparse(node.target), mode="eval").body
        quotient = ast.Call(ast.Name("_classic_divide", ast.Load()), [current, node.value], [])
        return ast.copy_location(ast.Assign([node.target], quotient), node)


def load(file: dict[str, Any]) -> dict[str, Any]:
    decorators = {name: marker(name) for name in ("outputSchema", "outputSchemaFunction", "schemaFunction")}
    sys.modules["pig_util"] = types.ModuleType("pig_util")
    vars(sys.modules["pig_util"]).update(decorators)
    sys.path[0] = os.path.dirname(file["path"])
    names: dict[str, Any] = {"__name__": "__lib__", "__file__": file["path"], **decorators}
    tree = ast.parse(bytes.fromhex(file["source"]), file["path"])
    if file["jython"]:
        names.update(_classic_divide=classic_divide, round=classic_round, unicode=str, basestring=str, long=int, xrange=range)
        names.update(filter=classic_filter, map=returning_list(map), zip=returning_list(zip), range=returning_list(range))
        # In Python 2, encode() returns a str. Here str() of its result would put b'...' into the data, and == would be false.
        warnings.filterwarnings("error", category=BytesWarning, module="__lib__")
        imported = [alias.name for node in tree.body if isinstance(node, ast.ImportFrom) and node.module == "__future__" for alias in node.names]
        if "division" not in imported:
            tree = ast.fix_missing_locations(ClassicDivision().visit(tree))
    exec(compile(tree, file["path"], "exec"), names)  # noqa: S102 (running the file is the purpose)
    return names


def from_pig(value: Any, kind: list[Any], jython: bool) -> Any:
    name, *parts = kind
    if value is None:
        return None
    if name == "tuple":
        return tuple(from_pig(item, part, jython) for item, part in zip(value, parts or [UNTYPED] * len(value), strict=False))
    if name == "bag":
        return [from_pig(item, parts[0], jython) for item in value]
    if name == "map":
        return {key: from_pig(item, parts[0], jython) for key, item in value.items()}
    if name == "float" and jython:
        # Jython gets the float's exact value, not the double that is nearest to its digits.
        return struct.unpack("f", struct.pack("f", value))[0]
    return datetime.datetime.fromisoformat(value) if name == "datetime" else value


def java_text(number: float) -> str:
    if number == 0 or 1e-3 <= abs(number) < 1e7 or not math.isfinite(number):
        return json.dumps(number)
    digits, exponent = f"{decimal.Decimal(repr(number)).normalize():E}".split("E")
    return f"{digits}{'' if '.' in digits else '.0'}E{int(exponent)}"


def to_pig(value: Any, kind: list[Any]) -> Any:
    name, *parts = kind
    if value is None:
        return None
    if name == "tuple":
        fields = value if isinstance(value, tuple | list) else (value,)
        if not parts or len(parts) == len(fields):
            return list(map(to_pig, fields, parts or [UNTYPED] * len(fields)))
    elif name == "bag" and isinstance(value, list | tuple):
        return [to_pig(item if isinstance(item, tuple | list) else (item,), parts[0]) for item in value]
    elif name == "map" and isinstance(value, dict):
        return {str(key): to_pig(item, parts[0]) for key, item in value.items()}
    elif name in ("chararray", "bytearray") and isinstance(value, str | bytes | bool | int | float):
        return value.decode() if isinstance(value, bytes) else java_text(value) if isinstance(value, float) else value
    elif name in ("int", "long") and isinstance(value, int | float):
        limit = 1 << (31 if name == "int" else 63)
        if -limit <= value < limit and value == int(value):
            return int(value)
    elif name in ("float", "double") and isinstance(value, int | float):
        return float(value)
    elif name == "boolean" and isinstance(value, bool):
        return value
    elif name == "datetime" and isinstance(value, datetime.datetime):
        return value.isoformat(timespec="milliseconds")
    expected = f"tuple of {len(parts)} fields" if name == "tuple" else name
    raise TypeError(f"the function returned {value!r:.100}, which does not fit the type {expected}; declare its result with @outputSchema")


def explain(error: BaseException, file: dict[str, Any]) -> str:
    lines = [frame.lineno for frame in traceback.extract_tb(error.__traceback__) if frame.filename == file["path"]]
    if isinstance(error, SyntaxError) and error.filename == file["path"]:
        lines.append(error.lineno)
    text = f"{type(error).__name__}: {error.msg if isinstance(error, SyntaxError) else error}"
    if isinstance(error, ImportError) and (error.name or "").split(".")[0] in ("java", "javax", "org", "com"):
        text += "; Tusk runs no Java classes"
    elif any(name in text for name in PYTHON_2_NAMES) or (isinstance(error, SyntaxError) and (file["jython"] or "print" in text)):
        text += PYTHON_2_HINT
    return f"{file['path']}{f', line {lines[-1]}' if lines else ''}: {text}"


def main() -> None:
    # What a function prints goes to the standard error, and it cannot read the requests.
    requests, replies = os.fdopen(os.dup(0), encoding="utf-8"), os.fdopen(os.dup(1), "w", encoding="utf-8")
    os.dup2(2, 1)
    os.dup2(os.open(os.devnull, os.O_RDONLY), 0)

    def reply(value: Any) -> None:
        sys.stdout.flush()
        print(json.dumps(value), file=replies, flush=True)

    file = json.loads(requests.readline())
    try:
        names = load(file)
        if "function" not in file:
            functions = {name: value for name, value in names.items() if inspect.isfunction(value) and value.__module__ != __name__}
            reply({name: None if hasattr(value, "outputSchemaFunction") else getattr(value, "outputSchema", "") for name, value in functions.items()})
            return
        function = names[file["function"]]
        for line in requests:
            reply([to_pig(function(*from_pig(row, ["tuple", *file["arguments"]], file["jython"])), file["result"]) for row in json.loads(line)])
    except KeyboardInterrupt:
        pass
    except BaseException as error:  # noqa: BLE001 (it is reported to the query)
        reply(explain(error, file))


main()
