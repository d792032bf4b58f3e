"""The list of cases. A case is a function whose name is a sentence, and which gets a Site."""
from collections.abc import Callable

CASES: list[tuple[str, Callable[..., None]]] = []


def add(module: str, sentence: str, work: Callable[..., None]) -> None:
    CASES.append((f"{module.replace('_', ' ')}: {sentence}", work))


def case(work: Callable[..., None]) -> Callable[..., None]:
    add(work.__module__, work.__name__.replace("_", " "), work)
    return work


def case_for(*words: str) -> Callable[[Callable[..., None]], Callable[..., None]]:
    """One case for each word, which the function gets after the site."""

    def note(work: Callable[..., None]) -> Callable[..., None]:
        for word in words:
            add(work.__module__, f"{work.__name__.replace('_', ' ')} ({word})", lambda site, word=word: work(site, word))
        return work

    return note
