"""The processes of the writers."""
import multiprocessing
from pathlib import Path

from findings import Run
from producer import HABITS, produce
from progress import Progress


class Producers:
    def __init__(self, run: Run, address: str, folder: Path, seed: int) -> None:
        self.run, self.address, self.folder, self.seed, self.starts = run, address, folder, seed, 0
        # To load Google's library takes a second; a fork of a process that has done so is there at once.
        self.context = multiprocessing.get_context("forkserver")
        self.context.set_forkserver_preload(["producer", "psycopg"])
        for number in range(len(HABITS)):
            Progress().write(folder / f"writer{number}.json")
        self.processes = [self.started(number) for number in range(len(HABITS))]

    def started(self, number: int) -> multiprocessing.Process:
        self.starts += 1
        process = self.context.Process(target=produce, args=(self.address, number, self.folder, f"{self.seed} {self.starts}"), daemon=True)
        process.start()
        return process

    def restart(self, number: int) -> None:
        self.processes[number].kill()
        self.processes[number].join()
        self.look_at(number)
        self.processes[number].close()
        self.processes[number] = self.started(number)

    def progress(self) -> list[Progress]:
        return [Progress.read(self.folder / f"writer{number}.json") for number in range(len(HABITS))]

    def visible(self) -> list[int]:
        return [progress.visible for progress in self.progress()]

    def look_at(self, number: int) -> None:
        if self.processes[number].exitcode == 1:
            told = self.folder / f"writer{number}.found"
            self.run.found(f"writer {number} ({HABITS[number].kind}): {told.read_text() if told.exists() else 'it has failed; see above'}")

    def look(self) -> None:
        for number in range(len(HABITS)):
            self.look_at(number)

    def finish(self, seconds: float) -> None:
        (self.folder / "stop").touch()
        for number, process in enumerate(self.processes):
            process.join(seconds)
            self.look_at(number)
            if process.exitcode not in (0, 1):
                self.run.found(f"writer {number} has not finished its round within {seconds} s")
                return

    def kill(self) -> None:
        for process in self.processes:
            process.kill()
            process.join()
