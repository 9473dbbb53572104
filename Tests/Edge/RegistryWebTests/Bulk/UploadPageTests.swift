import RegistryWeb
import Synchronization
import Testing

struct UploadPageTests {
    @Test("Tables and long forms are parsed on the upload threads, and short forms are not")
    func threads() async throws {
        let seen = Mutex<Set<Bool>>([])
        let web = try await WebFixture(onReading: {
            let isMoved = withUnsafeCurrentTask { $0?.unownedTaskExecutor != nil }
            seen.withLock { _ = $0.insert(isMoved) }
        })
        let (list, padding) = ("number\n212-220-0100\n", String(repeating: "\n", count: 30_000))
        for (path, csv, isMoved) in [
            ("/import", list, true), ("/lookup", list, false), ("/lookup", list + padding, true),
        ] {
            seen.withLock { $0 = [] }
            let reply = try await web.post(path, as: .carrier, ["csv": csv])
            let found = seen.withLock { $0 }
            #expect(reply.status == 200 && found == [isMoved], "\(path)")
        }
    }

    @Test("A form's names and the number of its fields are limited")
    func formLimits() {
        #expect(FormValues(String(repeating: "x", count: 10_001) + "=1") == nil)
        #expect(FormValues(String(repeating: "a=1&", count: 2_200))?["a"] == "1")
        #expect(FormValues(String(repeating: "a=1&", count: 2_201)) == nil)
    }
}
