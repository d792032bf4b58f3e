#!/usr/bin/env python3
"""Writes the library in DuckDB's Python wheel as one that loads without libpython.

The library is all of DuckDB plus its Python bindings, which Tusk never calls. Their references to Python are made weak, so the linker and
the loader leave them unresolved. No code changes.
usage: duckdb_library.py WHEEL OUTPUT
"""
import pathlib
import struct
import sys
import zipfile

SECTION_HEADER = struct.Struct("<IIQQQQIIQQ")  # Elf64_Shdr, little-endian
SYMBOL = struct.Struct("<IBBHQQ")  # Elf64_Sym
SHT_DYNSYM, SHN_UNDEF, STB_WEAK = 11, 0, 2


def weaken_python_symbols(elf: bytearray) -> None:
    (table,), (count,) = struct.unpack_from("<Q", elf, 0x28), struct.unpack_from("<H", elf, 0x3C)  # e_shoff, e_shnum
    sections = [SECTION_HEADER.unpack_from(elf, table + index * SECTION_HEADER.size) for index in range(count)]
    _, _, _, _, start, size, link, *_ = next(section for section in sections if section[1] == SHT_DYNSYM)
    names = sections[link][4]
    for offset in range(start, start + size, SYMBOL.size):
        name, info, other, section, value, length = SYMBOL.unpack_from(elf, offset)
        if section == SHN_UNDEF and elf.startswith((b"Py", b"_Py"), names + name):
            SYMBOL.pack_into(elf, offset, name, STB_WEAK << 4 | info & 0xF, other, section, value, length)


def main() -> None:
    with zipfile.ZipFile(sys.argv[1]) as wheel:
        elf = bytearray(wheel.read(next(name for name in wheel.namelist() if name.startswith("_duckdb.") and name.endswith(".so"))))
    weaken_python_symbols(elf)
    pathlib.Path(sys.argv[2]).write_bytes(elf)


if __name__ == "__main__":
    main()
