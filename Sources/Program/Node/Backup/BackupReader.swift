import Foundation
import Paxos
import Replication
import Wire

/// Reads a backup sequentially and verifies all data before returning it.
struct BackupReader {
    let path: String
    let head: BackupHead
    let size: UInt64
    private(set) var registers: UInt64 = 0
    private(set) var versions: UInt64 = 0
    /// Bytes read.
    private(set) var position: UInt64 = 0
    /// The most recently read checksum, which covers all of the file up to that point.
    private(set) var check = [UInt8](repeating: 0, count: BackupFormat.checkBytes)

    private let file: FileHandle

    /// - Throws: `BackupError` if the file does not exist or is not a backup.
    init(path: String) throws(BackupError) {
        self.path = path
        guard (try? FileManager.default.contentsOfDirectory(atPath: path)) == nil else {
            throw BackupError(
                "\(path) is a directory. To make a backup from a node's data, use `e164 cluster backup --from`"
            )
        }
        guard let file = FileHandle(forReadingAtPath: path) else {
            throw BackupError("\(path) can't be read: check that it exists and is readable")
        }
        self.file = file
        size = (try? file.seekToEnd()) ?? 0
        do { try file.seek(toOffset: 0) } catch { throw BackupError("\(path) can't be read: \(error)") }
        let start = try BackupReader.read(file, upTo: BackupFormat.magic.count, path)
        guard start == BackupFormat.magic else {
            guard start.starts(with: BackupFormat.title) else { throw BackupError("\(path) is not an e164 backup") }
            throw BackupError("\(path) was created by a later version of e164: use that version")
        }
        position = UInt64(BackupFormat.magic.count)
        guard let (kind, body) = try BackupReader.frame(file, path, &check, &position), kind == .head,
            let head = BackupHead(lines: body)
        else { throw BackupError.damaged(path, "the header is missing") }
        self.head = head
    }

    /// Iterates over the registers, each with its versions in ascending order. A long history arrives in several parts,
    /// and `isLast` marks the part that ends with the chosen version.
    ///
    /// - Parameters:
    ///   - progress: Called after each frame with the number of bytes read.
    ///   - body: Called for each part of each register.
    /// - Throws: `BackupError`, or any error that `body` throws.
    mutating func forEach(
        progress: (UInt64) -> Void,
        _ body: (_ key: RegisterKey, _ versions: [Version], _ isLast: Bool) throws -> Void
    ) throws {
        var open: (key: RegisterKey, versions: [Version])?
        var last: Version?
        while let (kind, bytes) = try BackupReader.frame(file, path, &check, &position) {
            switch kind {
            case .head: throw BackupError.damaged(path, "the file has two headers")
            case .end:
                if let open { try body(open.key, try checkLast(open.key, open.versions), true) }
                try finish(bytes)
                return
            case .versions:
                var rest = bytes[...]
                while !rest.isEmpty {
                    let (key, version) = try version(&rest)
                    versions += 1
                    if let present = open, present.key == key {
                        try checkOrder(key, version, after: last)
                        // Deliver long histories in several parts.
                        if present.versions.count >= 1_000 {
                            try body(key, present.versions, false)
                            open = (key, [version])
                        } else {
                            open?.versions.append(version)
                        }
                    } else {
                        if let present = open {
                            try body(present.key, try checkLast(present.key, present.versions), true)
                        }
                        open = (key, [version])
                        registers += 1
                    }
                    last = version
                }
                progress(position)
            }
        }
        throw BackupError.damaged(path, "its end is missing, so the file was truncated or never finished")
    }

    /// Checks that a register's last version is not erased. Nodes vote on the last version, so its hash must match its
    /// content.
    private func checkLast(_ key: RegisterKey, _ versions: [Version]) throws(BackupError) -> [Version] {
        guard versions.last?.isErased == true else { return versions }
        throw BackupError.damaged(path, "the current version of \(key) is marked as erased")
    }

    private func finish(_ end: [UInt8]) throws {
        let counted = Array("registers \(registers)\nversions \(versions)\n".utf8)
        guard end == counted else {
            throw BackupError.damaged(path, "the totals at the end of the file don't match its contents")
        }
        guard position == size else {
            throw BackupError.damaged(path, "there is extra data after the end of the backup")
        }
    }

    private func checkOrder(_ key: RegisterKey, _ version: Version, after last: Version?) throws {
        guard let last else { return }
        let isNext = version.number == last.number + 1 ? version.base == last.hash : version.number > last.number
        guard isNext else { throw BackupError.damaged(path, "the versions of \(key) don't form a valid hash chain") }
    }

    private func version(_ bytes: inout ArraySlice<UInt8>) throws -> (RegisterKey, Version) {
        func take(_ count: Int) throws -> ArraySlice<UInt8> {
            guard bytes.count >= count else { throw BackupError.damaged(path, "a version is truncated") }
            defer { bytes = bytes.dropFirst(count) }
            return bytes.prefix(count)
        }
        func number(_ count: Int) throws -> UInt64 { try take(count).reduce(0) { $0 << 8 | UInt64($1) } }
        let name = try take(Int(number(1)))
        guard let key = name.withUnsafeBytes({ RegisterKey(checking: $0) }) else {
            throw BackupError.damaged(path, "a record's key is invalid")
        }
        let position = try number(8)
        let base = ValueHash(high: try number(8), low: try number(8))
        let hash = ValueHash(high: try number(8), low: try number(8))
        let content = [UInt8](try take(Int(number(4))))
        let read = position > 0 ? Version(number: position, base: base, content: content, hash: hash) : nil
        guard let version = read, version.matchesHash(erasedThrough: .max) else {
            throw BackupError.damaged(path, "version \(position) of \(key) does not match its hash")
        }
        return (key, version)
    }

    /// Returns the next frame, or `nil` at the end of the file.
    private static func frame(
        _ file: FileHandle,
        _ path: String,
        _ check: inout [UInt8],
        _ position: inout UInt64
    ) throws(BackupError) -> (BackupFormat.Kind, [UInt8])? {
        let header = try read(file, upTo: 5, path)
        guard !header.isEmpty else { return nil }
        let count = header.prefix(4).reduce(0) { $0 << 8 | Int($1) }
        guard header.count == 5, let kind = BackupFormat.Kind(rawValue: header[4]), count <= BackupFormat.largestBody
        else { throw BackupError.damaged(path, "the data at byte \(position) is invalid") }
        let body = try read(file, upTo: count, path)
        let sum = try read(file, upTo: BackupFormat.checkBytes, path)
        guard body.count == count, sum.count == BackupFormat.checkBytes else {
            throw BackupError.damaged(path, "its end is missing, so the file was truncated or never finished")
        }
        let expected = BackupFormat.check(after: check, header, body)
        guard sum == expected else { throw BackupError.damaged(path, "the data at byte \(position) is invalid") }
        check = expected
        position += UInt64(header.count + count + sum.count)
        return (kind, body)
    }

    private static func read(_ file: FileHandle, upTo count: Int, _ path: String) throws(BackupError) -> [UInt8] {
        guard count > 0 else { return [] }
        do {
            return [UInt8](try file.read(upToCount: count) ?? Data())
        } catch {
            throw BackupError("\(path) can't be read: \(error)")
        }
    }
}
