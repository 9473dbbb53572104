import Paxos
import Replication

/// Consecutive messages of the same kind about several registers in one range. Jobs produce such runs of
/// messages. A run is sent as one message that includes the range, the ballot and their shared content only once.
///
/// A run exists only in the wire encoding. The replica still sends and receives one message per register.
struct RangeRun {
    /// The kind of messages in the run. The raw value is the run's field number in `Message`.
    enum Kind: UInt32 {
        /// Accept messages for the first versions of registers. A range promise lets a node send these messages without
        /// a separate Paxos phase 1 for each register.
        case accept = 19
        case accepted = 20
        case chosen = 21
    }

    let kind: Kind
    let range: RegisterRange
    let ballot: Ballot

    /// Returns the run that a message can join and the index of the message's register in the range, or `nil` if the
    /// message cannot be part of any run.
    static func of(_ message: PeerMessage) -> (run: RangeRun, place: Int)? {
        let found: (Kind, RegisterKey, Ballot)
        switch message {
        case .accept(let key, let accepted):
            guard accepted.version.follows(nil) else { return nil }
            found = (.accept, key, accepted.ballot)
        case .accepted(let key, let ballot): found = (.accepted, key, ballot)
        case .chosen(let key, let ballot): found = (.chosen, key, ballot)
        default: return nil
        }
        // A reader rejects a run that contains a CO code's index.
        guard let place = found.1.place, !place.isWholeCode else { return nil }
        return (RangeRun(kind: found.0, range: place.range, ballot: found.2), place.index)
    }

    private static func ballot(of message: PeerMessage) -> Ballot? {
        switch message {
        case .accept(_, let accepted): accepted.ballot
        case .accepted(_, let ballot), .chosen(_, let ballot): ballot
        default: nil
        }
    }

    func isSame(as other: RangeRun) -> Bool {
        kind == other.kind && ballot == other.ballot && range == other.range
    }

    /// Returns the run that starts at `first` and the range index of each of its messages, or `nil` if no run of at
    /// least two messages starts there.
    static func places(_ messages: [PeerMessage], from first: Int) -> (run: RangeRun, places: [UInt16])? {
        // Scattered numbers have different ballots, which is quicker to see than their ranges.
        guard first + 1 < messages.count, ballot(of: messages[first]) == ballot(of: messages[first + 1]),
            let (run, place) = of(messages[first]), let second = of(messages[first + 1]),
            run.isSame(as: second.run)
        else { return nil }
        var places = [UInt16(place), UInt16(second.place)]
        var next = first + 2
        while next < messages.count, let (other, place) = of(messages[next]), run.isSame(as: other) {
            places.append(UInt16(place))
            next += 1
        }
        return (run, places)
    }
}

extension ProtobufWriter {
    /// Writes the run of `messages` that starts at `first`.
    mutating func write(_ run: RangeRun, _ places: [UInt16], of messages: [PeerMessage], from first: Int) {
        message(run.kind.rawValue) { writer in
            writer.write(1, run.range.prefix)
            writer.write(2, run.ballot)
            writer.packed(3, places)
            guard run.kind == .accept else { return }
            var template: [UInt8] = []
            for index in first..<first + places.count {
                guard case .accept(_, let accepted) = messages[index] else { continue }
                let content = accepted.version.content
                if index == first { template = content }
                writer.write(4, content, as: index == first ? [] : template)
            }
        }
    }

    /// Writes only the part of `content` that differs from `template`.
    private mutating func write(_ field: UInt32, _ content: [UInt8], as template: [UInt8]) {
        let (head, tail) = content.shared(with: template)
        message(field) { writer in
            writer.varint(1, UInt64(head))
            writer.varint(2, UInt64(tail))
            guard head + tail < content.count else { return }
            content.withUnsafeBytes {
                writer.presentBytes(3, UnsafeRawBufferPointer(rebasing: $0[head..<content.count - tail]))
            }
        }
    }
}

extension ProtobufReader {
    /// Reads a run and appends its messages. `room` limits the total size of their contents, in bytes.
    mutating func rangeRun(
        _ kind: RangeRun.Kind,
        into messages: inout [PeerMessage],
        room: inout Int
    ) throws(WireError) {
        var range: RegisterRange?
        var ballot: Ballot?
        var places: [Int] = []
        var contents: [[UInt8]] = []
        while let tag = try tag() {
            switch tag {
            case .bytes(1): range = try registerRange()
            case .bytes(2): ballot = try self.ballot("ballot")
            case .bytes(3):
                var reader = try message()
                while reader.position < reader.byteCount {
                    let place = try reader.varint()
                    guard place < UInt64(RegisterRange.size) else { throw .invalid("places") }
                    places.append(Int(place))
                }
            case .bytes(4):
                var reader = try message()
                let content = try reader.content(as: contents.first ?? [])
                room -= content.count
                guard room >= 0 else { throw .invalid("contents") }
                contents.append(content)
            default: try skip(tag)
            }
        }
        guard let range else { throw .missing("prefix") }
        guard let ballot else { throw .missing("ballot") }
        guard kind != .accept || contents.count == places.count else { throw .invalid("contents") }
        try check(messages.count + places.count, "messages", limit: PeerBatchCodec.messageLimit)
        for (index, place) in places.enumerated() {
            let key = range.key(at: place)
            switch kind {
            case .accept:
                let hash = VersionHash.hash(number: 1, base: .none, content: contents[index])
                let version = Version(number: 1, base: .none, content: contents[index], hash: hash)
                messages.append(.accept(key, Accepted(ballot: ballot, version: version)))
            case .accepted: messages.append(.accepted(key, ballot))
            case .chosen: messages.append(.chosen(key, ballot))
            }
        }
    }

    private mutating func content(as template: [UInt8]) throws(WireError) -> [UInt8] {
        var head: UInt64 = 0
        var tail: UInt64 = 0
        var middle = UnsafeRawBufferPointer(start: nil, count: 0)
        while let tag = try tag() {
            switch tag {
            case .varint(1): head = try varint()
            case .varint(2): tail = try varint()
            case .bytes(3): middle = try bytes()
            default: try skip(tag)
            }
        }
        guard head <= UInt64(template.count), tail <= UInt64(template.count) - head else { throw .invalid("contents") }
        let count = Int(head) + Int(tail) + middle.count
        guard count <= PeerBatchCodec.contentByteLimit else {
            throw .tooLarge("contents", count: count, limit: PeerBatchCodec.contentByteLimit)
        }
        return [UInt8](unsafeUninitializedCapacity: count) { buffer, used in
            let room = UnsafeMutableRawBufferPointer(buffer)
            template.withUnsafeBytes { template in
                room.copyMemory(from: UnsafeRawBufferPointer(rebasing: template[..<Int(head)]))
                UnsafeMutableRawBufferPointer(rebasing: room[Int(head)...]).copyMemory(from: middle)
                UnsafeMutableRawBufferPointer(rebasing: room[(Int(head) + middle.count)...])
                    .copyMemory(from: UnsafeRawBufferPointer(rebasing: template[(template.count - Int(tail))...]))
            }
            used = count
        }
    }
}

extension [UInt8] {
    /// Returns the lengths of the prefix and the non-overlapping suffix that this array shares with another.
    fileprivate func shared(with other: [UInt8]) -> (head: Int, tail: Int) {
        let most = Swift.min(count, other.count)
        return withUnsafeBytes { own in
            other.withUnsafeBytes { other in
                var head = 0
                while head + 8 <= most, own.word(head) == other.word(head) { head += 8 }
                while head < most, own[head] == other[head] { head += 1 }
                var tail = 0
                let rest = most - head
                while tail + 8 <= rest, own.word(own.count - tail - 8) == other.word(other.count - tail - 8) {
                    tail += 8
                }
                while tail < rest, own[own.count - tail - 1] == other[other.count - tail - 1] { tail += 1 }
                return (head, tail)
            }
        }
    }
}

extension UnsafeRawBufferPointer {
    fileprivate func word(_ offset: Int) -> UInt64 { loadUnaligned(fromByteOffset: offset, as: UInt64.self) }
}
