import Formats
import Testing

struct ProgressTextTests {
    @Test("The progress line shows the amount done, the rate, and the time remaining")
    func text() {
        let text = ProgressText(noun: "rows", count: 45_000, countHere: 40_000, fraction: 0.5, elapsed: .seconds(10))
        #expect(text.plain == "45,000 rows, 4,000/s, 11 s left")
        #expect(
            text.bar(width: 80) == "[###################....................] 50 %  45,000 rows, 4,000/s, 11 s left"
        )
        #expect(text.bar(width: 20).count < 20)
        let start = ProgressText(noun: "rows", count: 0, countHere: 0, fraction: 0, elapsed: .zero)
        #expect(start.plain == "0 rows")
        let long = ProgressText(noun: "rows", count: 10, countHere: 10, fraction: 0.001_1, elapsed: .seconds(10))
        #expect(long.plain == "10 rows, 1/s, 2 h 31 min left")
    }

    @Test(
        "Numbers are grouped by thousands",
        arguments: [(0, "0"), (999, "999"), (1_291_490, "1,291,490"), (-1000, "-1,000")]
    )
    func grouped(value: Int, text: String) {
        #expect(ProgressText.grouped(value) == text)
    }
}
