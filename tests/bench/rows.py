"""One measurement and its goal."""

from dataclasses import dataclass

# The start of a process takes about this long, and its noise would decide the ratio of a shorter run.
LEAST_CPU_S = 0.05


@dataclass
class Row:
    work: str
    value: float
    goal: float
    unit: str

    @property
    def gap(self) -> float:
        return self.value / self.goal


def growth_rows(work: str, small: tuple[float, float], large: tuple[float, float]) -> list[Row]:
    """Takes the CPU time in seconds and the memory in MiB, for one size of the input and for ten times that size."""
    return [
        Row(f"CPU time of {work}: {large[0]:.2f} s", large[0] / max(small[0], LEAST_CPU_S), 12, "x"),
        Row(f"Memory of {work}: {large[1]:.0f} MiB", large[1] / small[1], 12, "x"),
    ]
