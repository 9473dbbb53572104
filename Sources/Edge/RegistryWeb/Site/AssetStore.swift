import Compression
import Crypto
import FoundationEssentials
import NIOCore
import Numbering
import Synchronization

/// The console's static files. The console's own files are embedded in the executable, and the other files are read
/// from Debian packages at startup.
struct AssetStore: Sendable {
    final class Asset: Sendable {
        let type: String
        let content: ByteBuffer
        private let compressed = Mutex<ByteBuffer??>(.none)

        init(type: String, content: ByteBuffer) {
            (self.type, self.content) = (type, content)
        }

        /// The compressed content, or `nil` if compression saves nothing. Made at the first request, so that a node
        /// starts sooner.
        var gzip: ByteBuffer? {
            compressed.withLock { compressed in
                if let compressed { return compressed }
                let made: ByteBuffer? = Gzip.compress(Array(buffer: content)).map { ByteBuffer(bytes: $0) }
                compressed = .some(made)
                return made
            }
        }
    }

    /// A file that was not found.
    struct Missing: Sendable {
        let name: String
        let package: String
    }

    /// The static files from one Debian package, with the name that each file is served under and its path in a
    /// directory such as `/usr/share`.
    private struct Library {
        let package: String
        let files: [(name: String, path: String)]
    }

    private static let libraries: [Library] = [
        Library(
            package: "libjs-bootstrap5",
            files: [("bootstrap.min.css", "javascript/bootstrap5/css/bootstrap.min.css")]
        ),
        Library(
            package: "libjs-leaflet",
            files: [
                ("leaflet.js", "javascript/leaflet/leaflet.min.js"), ("leaflet.css", "javascript/leaflet/leaflet.css"),
            ]
        ),
        Library(
            package: "libjs-leaflet.markercluster",
            files: [
                ("markercluster.js", "javascript/leaflet/leaflet.markercluster.min.js"),
                ("markercluster.css", "javascript/leaflet/MarkerCluster.css"),
            ]
        ),
        Library(package: "libjs-chart.js", files: [("chart.js", "javascript/chart.js/chart.min.js")]),
    ]

    private let assets: [String: Asset]
    let missing: [Missing]
    /// The URL prefix of all assets. The prefix changes whenever any file changes, so browsers can safely cache the
    /// files.
    let base: String

    init(folders: [String]) {
        var files: [String: [UInt8]] = [:]
        var missing: [Missing] = []
        for file in WebFiles.assets { files[file.name] = Array(file.text.utf8) }
        for library in Self.libraries {
            for (name, path) in library.files {
                if let bytes = Self.read(path, in: folders) {
                    files[name] = bytes
                } else {
                    missing.append(Missing(name: name, package: library.package))
                }
            }
        }
        if let sprite = IconSprite.make(read: { Self.read($0, in: folders) }) {
            files["icons.svg"] = sprite
        } else {
            missing.append(Missing(name: "icons.svg", package: "bootstrap-icons"))
        }
        var hash = SHA256()
        for (name, bytes) in files.sorted(by: { $0.key < $1.key }) {
            hash.update(data: Array(name.utf8))
            hash.update(data: bytes)
        }
        base = "/assets/" + Hexadecimal.encode(hash.finalize().prefix(6))
        assets = files.reduce(into: [:]) { assets, file in
            assets[file.key] = Asset(type: Self.type(of: file.key), content: ByteBuffer(bytes: file.value))
        }
        self.missing = missing
    }

    subscript(name: String) -> Asset? { assets[name] }

    private static func read(_ path: String, in folders: [String]) -> [UInt8]? {
        for folder in folders {
            guard let data = FileManager.default.contents(atPath: folder + "/" + path) else { continue }
            return Array(data)
        }
        return nil
    }

    private static func type(of name: String) -> String {
        switch name.split(separator: ".").last {
        case "css": "text/css; charset=utf-8"
        case "js": "text/javascript; charset=utf-8"
        case "svg": "image/svg+xml"
        case "json": "application/geo+json"
        case "webmanifest": "application/manifest+json"
        default: "application/octet-stream"
        }
    }
}
