import Foundation
import Storage
import Synchronization
import Testing

@Suite("Files and warnings")
struct FilesTests {
    @Test("A durable write replaces the old file atomically and leaves no temporary file")
    func durableFile() throws {
        let directory = try TemporaryDirectory()
        let path = directory.path + "/note"
        #expect(try DurableFile.read(path) == nil)
        try DurableFile.write("one", to: path)
        try DurableFile.write("two", to: path)
        #expect(try DurableFile.read(path) == "two")
        #expect(try TemporaryDirectory.files(in: directory.path, suffix: "") == [path])
    }

    @Test("A directory's size includes its subdirectories, also if it is reached by a symbolic link")
    func size() throws {
        let directory = try TemporaryDirectory()
        let (data, link) = (directory.path + "/data", directory.path + "/link")
        try FileManager.default.createDirectory(atPath: data + "/inner", withIntermediateDirectories: true)
        try FileManager.default.createSymbolicLink(atPath: link, withDestinationPath: data)
        try TemporaryDirectory.write([1, 2], to: data + "/a")
        try TemporaryDirectory.write([3, 4, 5], to: data + "/inner/b")
        #expect([data, link, data + "/absent"].map(Directory.size(ofTree:)) == [5, 5, nil])
    }

    @Test("A failed write reports the file and the reason")
    func unwritable() throws {
        let directory = try TemporaryDirectory()
        let error = #expect(throws: StoreError.self) {
            try DurableFile.write("one", to: directory.path + "/absent/note")
        }
        #expect(error?.code == .system)
        #expect(error?.message.contains("No such file or directory") == true)
        #expect(error?.message.contains("/absent/note") == true)
    }

    @Test(
        "The parent directory",
        arguments: [("/a/b", "/a"), ("/a", "/"), ("a", "."), ("a/b/", "a"), ("/", "/")]
    )
    func parent(path: String, parent: String) {
        #expect(Directory.parent(of: path) == parent)
    }

    @Test("Free space is checked once per second, and a failed check counts as full")
    func diskSpace() {
        final class Machine: Sendable {
            let free = Mutex<UInt64?>(100)
            let now = Mutex<UInt64>(5_000)
            let asked = Mutex(0)
        }
        let machine = Machine()
        let space = DiskSpace(
            reserveBytes: 100,
            freeBytes: {
                machine.asked.withLock { $0 += 1 }
                return machine.free.withLock { $0 }
            },
            nowMilliseconds: { machine.now.withLock { $0 } }
        )
        #expect(!space.isNearlyFull)
        machine.free.withLock { $0 = 99 }
        machine.now.withLock { $0 = 5_999 }
        #expect(!space.isNearlyFull)
        #expect(machine.asked.withLock { $0 } == 1)
        machine.now.withLock { $0 = 6_000 }
        #expect(space.isNearlyFull)
        machine.free.withLock { $0 = nil }
        machine.now.withLock { $0 = 7_000 }
        #expect(space.isNearlyFull)
    }

    @Test(
        "Files are compacted while there is room for the result, and resuming needs a little more room than pausing",
        arguments: [
            (80, 10, false, false), (70, 10, false, true), (80, 10, true, true), (100, 10, true, false),
            (570, 90_000, false, true), (580, 90_000, false, false),
        ]
    )
    func compactionPause(free: UInt64, stored: UInt64, wasPaused: Bool, isPaused: Bool) {
        #expect(CompactionPause.isDue(free: free << 20, stored: stored << 20, isPaused: wasPaused) == isPaused)
    }

    @Test("A real file system reports its free space")
    func realDiskSpace() throws {
        let directory = try TemporaryDirectory()
        #expect(!DiskSpace(path: directory.path, reserveBytes: 0).isNearlyFull)
        #expect(DiskSpace(path: directory.path, reserveBytes: .max).isNearlyFull)
        #expect(DiskSpace(path: directory.path + "/absent", reserveBytes: 1).isNearlyFull)
    }

    @Test("Swap produces one warning")
    func swapWarning() {
        let heading = "Filename\t\t\t\tType\t\tSize\t\tUsed\t\tPriority\n"
        #expect(StartupWarnings.warnings(swaps: heading).isEmpty)
        #expect(StartupWarnings.warnings(swaps: "").isEmpty)
        let warnings = StartupWarnings.warnings(
            swaps: heading + "/dev/sda2 partition 8388604 0 -2\n/swapfile file 1 0 -3\n"
        )
        #expect(warnings.count == 1)
        #expect(warnings[0].contains("swapoff"))
    }
}
