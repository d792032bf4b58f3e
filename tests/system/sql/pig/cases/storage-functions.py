# ruff: noqa: F821
# mypy: ignore-errors
# Pig defines outputSchema.
@outputSchema("t:(half:int, rounded:double, exact:double)")
def halve(n):
    return (n / 2, round(n / 2.0), n / 2.0)

@outputSchema("m:map[]")
def describe(row):
    return {"length": len(row)}

@outputSchema("b:{(word:chararray)}")
def letters(text):
    return list(text or "")

def untyped(n):
    return n * 1e7
