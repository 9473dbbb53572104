"""Tests how Benchmarks/runs.py combines several runs of a benchmark."""

import runpy
import tempfile
import unittest
from pathlib import Path

RUNS = runpy.run_path(str(Path(__file__).resolve().parents[2] / "Benchmarks/runs.py"))
TABLE = "| Load | e164 ops/s | p50 / p99 |\n|---|---|---|\n| 1 client | {} | {} |\n| 64 clients | {} | - |\n{}\nIdle: {} MB."


class RunsTests(unittest.TestCase):
    def test_medians_and_the_largest_spread_of_each_column(self):
        runs = [
            TABLE.format("990", "2.50 / 10.0", "2,000", "", 130),
            TABLE.format("1,010", "2.00 / 40.0", "2,500", "", 120),
            TABLE.format("1,000", "2.25 / 20.0", "1,900", "", 121),
        ]
        expected = TABLE.format("1,000", "2.25 / 20.0", "2,000", "| *Spread* | 30% | 22% / 150% |\n", 121)
        self.assertEqual(RUNS["combine"](runs), expected)
        self.assertEqual(RUNS["combine"](runs[:1]), runs[0])

    def test_only_runs_with_the_same_words_are_combined(self):
        file = Path(self.enterContext(tempfile.TemporaryDirectory())) / "build/runs.json"
        for text in ["took 1 s", "took 2 s and lost 3"]:
            self.assertEqual(RUNS["remember"](file, text), [text])
        self.assertEqual(RUNS["remember"](file, "took 1,004.5 s"), ["took 1 s", "took 1,004.5 s"])
