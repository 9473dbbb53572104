import Numbering
import PhoneNumbers
import Testing

@Suite("libphonenumber behind the shim")
struct LibraryTests {
    @Test("Concurrent calls are safe")
    func concurrency() async throws {
        let results = try await withThrowingTaskGroup(of: String?.self) { group in
            for index in 0..<400 {
                group.addTask {
                    let number = try #require(TelephoneNumber(digits: "1201200\(1_000 + index)"))
                    return PlaceNames.place(of: number)
                }
            }
            return try await group.reduce(into: []) { $0.append($1) }
        }
        #expect(results.count == 400)
        #expect(results.allSatisfy { $0 == "Jersey City, NJ" })
    }

    /// Runs in a separate process, because all tests share standard output.
    @Test("Nothing is written to standard output or error")
    func silence() async {
        let result = await #expect(
            processExitsWith: .success,
            observing: [\.standardOutputContent, \.standardErrorContent]
        ) {
            if let number = TelephoneNumber(digits: "999123456789") {
                _ = PhoneNumberFormatter.national(number, home: 1)
                _ = PlaceNames.place(of: number)
            }
        }
        #expect(result?.standardOutputContent == [])
        #expect(result?.standardErrorContent == [])
    }
}
