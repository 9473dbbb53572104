import FoundationEssentials
import Numbering
import Synchronization

/// The system's tz database, which the operating system's updates keep current.
///
/// Foundation has its own copy, but that is as old as the toolchain that built the program.
package final class ZoneDatabase: Sendable {
    private struct Contents {
        let readAt = ContinuousClock.now
        /// The file of each zone, by name. A former name leads to the file of the current one.
        var paths: [String: String] = [:]
        var zones: [String: ZoneFile] = [:]
    }

    package static let system = ZoneDatabase(folder: "/usr/share/zoneinfo")

    package let folder: String
    /// How long files are cached. An update of the database takes effect after this time, without a restart.
    private let lifetime: Duration
    private let contents = Mutex<Contents?>(nil)

    package init(folder: String, lifetime: Duration = .seconds(3_600)) {
        self.folder = folder
        self.lifetime = lifetime
    }

    /// The names of all zones, such as `America/Phoenix`. Empty if the database is not installed.
    package var names: [String] { withContents { Array($0.paths.keys) } }

    package func zone(named name: String) -> ZoneFile? {
        withContents { contents in
            if contents.zones[name] == nil, let path = contents.paths[name] {
                contents.zones[name] = ZoneFile(read(path))
            }
            return contents.zones[name]
        }
    }

    private func withContents<Result: Sendable>(_ body: (inout Contents) -> Result) -> Result {
        contents.withLock { cached in
            var contents = cached.flatMap { $0.readAt.duration(to: .now) < lifetime ? $0 : nil } ?? readIndex()
            defer { cached = contents }
            return body(&contents)
        }
    }

    /// Reads the names from the database's source text, in which `Z NAME` starts a zone and `L TARGET NAME` is a link.
    private func readIndex() -> Contents {
        var contents = Contents()
        for line in read("tzdata.zi").split(separator: 0x0A) {
            guard line.starts(with: "Z ".utf8) || line.starts(with: "L ".utf8) else { continue }
            let words = String(decoding: line, as: UTF8.self).split(separator: " ").map(String.init)
            guard words.count >= 3 else { continue }
            let name = words[words[0] == "Z" ? 1 : 2]
            // Abbreviations such as EST are listed too, but users would take them to include daylight saving time.
            if name.contains("/") || name == "UTC" || name == "GMT" { contents.paths[name] = words[1] }
        }
        return contents
    }

    private func read(_ path: String) -> [UInt8] {
        FileManager.default.contents(atPath: folder + "/" + path).map(Array.init) ?? []
    }
}
