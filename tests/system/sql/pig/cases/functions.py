# ruff: noqa: F821
# mypy: ignore-errors
@outputSchema("parts:{(p:chararray, n:int)}")
def parts(s):
    return None if s is None else [(s[:1], 1), (s[1:], len(s) - 1)]

@outputSchema("n:long")
def longest(bag):
    return max(len(t[0] or "") for t in bag)

@outputSchema("x:float")
def third(n):
    return None if n is None else n / 3.0
