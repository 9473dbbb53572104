"""Combines several runs of a benchmark into one table of medians, with the spread between the runs."""

import json
import re
import statistics
from collections.abc import Sequence
from pathlib import Path

# Digits that follow a letter are part of a name, as in e164 and p99.
FIGURE = re.compile(r"(?<![\w.])\d+(?:,\d{3})*(?:\.\d+)?")


def remember(file: Path, text: str) -> list[str]:
    """Adds a run's Markdown to the file, and returns all runs that differ from it only in their figures."""
    runs: list[str] = [*(json.loads(file.read_text()) if file.exists() else []), text]
    file.parent.mkdir(parents=True, exist_ok=True)
    file.write_text(json.dumps(runs))
    return [run for run in runs if FIGURE.sub("", run) == FIGURE.sub("", text)]


def combine(runs: Sequence[str]) -> str:
    if len(runs) == 1:
        return runs[0]
    paragraphs = []
    for versions in zip(*(run.split("\n\n") for run in runs)):
        paragraphs.append(medians(versions) + ("\n" + spread_row(versions) if versions[0].startswith("|") else ""))
    return "\n\n".join(paragraphs)


def values(versions: Sequence[str]) -> list[tuple[float, ...]]:
    """Returns each figure's values in all versions of a text."""
    return list(zip(*([float(figure.replace(",", "")) for figure in FIGURE.findall(text)] for text in versions)))


def medians(versions: Sequence[str]) -> str:
    remaining = iter(values(versions))

    def median(match: re.Match[str]) -> str:
        found = next(remaining)
        return match[0] if len(set(found)) == 1 else f"{statistics.median(found):,.{len(match[0].partition('.')[2])}f}"

    return FIGURE.sub(median, versions[0])


def spread_row(tables: Sequence[str]) -> str:
    """Returns the largest spread in each column. A cell such as "p50 / p99" has one for each of its figures."""
    bodies = [[row.split("|")[2:-1] for row in table.split("\n")[2:]] for table in tables]
    cells = []
    for column in zip(*(zip(*rows) for rows in zip(*bodies))):
        spreads = [[spread(found) for found in values(cell)] for cell in column]
        cells.append(" / ".join(f"{max(figure):.0%}" for figure in zip(*filter(None, spreads))))
    return f"| *Spread* | {' | '.join(cells)} |"


def spread(found: Sequence[float]) -> float:
    return (max(found) - min(found)) / (statistics.median(found) or max(found) or 1)
