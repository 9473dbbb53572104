import Paxos
import Replication

/// Decodes a node's replication log and heartbeat messages.
extension ProtobufReader {
    mutating func feedRange() throws(WireError) -> FeedRange {
        var after: UInt64 = 0
        var through: UInt64 = 0
        var withVersions = false
        while let tag = try tag() {
            switch tag {
            case .varint(1): after = try varint()
            case .varint(2): through = try varint()
            case .varint(3): withVersions = try flag()
            default: try skip(tag)
            }
        }
        return FeedRange(after: after, through: through, withVersions: withVersions)
    }

    mutating func feed() throws(WireError) -> PeerMessage {
        var store: UInt64 = 0
        var entries: [FeedEntry] = []
        var next: UInt64 = 0
        var head: UInt64 = 0
        var after: UInt64 = 0
        while let tag = try tag() {
            switch tag {
            case .fixed64(1): store = try fixed64()
            case .bytes(2):
                try check(entries.count + 1, "entries", limit: PeerBatchCodec.feedEntryLimit)
                var reader = try message()
                entries.append(try reader.feedEntry())
            case .varint(3): next = try counter("next")
            case .varint(4): head = try counter("head")
            case .varint(5): after = try counter("after")
            default: try skip(tag)
            }
        }
        return .feed(store: StoreID(store), after: after, entries: entries, next: next, head: head)
    }

    mutating func feedEntry() throws(WireError) -> FeedEntry {
        var sequence: UInt64 = 0
        var key: RegisterKey?
        var ballot: Ballot?
        var version: Version?
        while let tag = try tag() {
            switch tag {
            case .varint(1): sequence = try counter("entries.sequence")
            case .bytes(2): key = try registerKey()
            case .bytes(3): ballot = try self.ballot("entries.ballot")
            case .bytes(4): version = try self.version("entries.version")
            default: try skip(tag)
            }
        }
        guard let key else { throw .missing("entries.key") }
        guard let ballot else { throw .missing("entries.ballot") }
        return FeedEntry(sequence: sequence, key: key, ballot: ballot, version: version)
    }

    mutating func heartbeat() throws(WireError) -> Heartbeat {
        var store: UInt64 = 0
        var round: UInt64 = 0
        var settledThrough: UInt64 = 0
        var sentAt: UInt64 = 0
        var echo: UInt64?
        var run: UInt64 = 0
        var answeredRun: UInt64?
        var witness: StoreWitness?
        var seen: [StoreID: StoreWitness] = [:]
        var epoch: UInt32 = 0
        var clock: UInt64?
        var cannotStore = false
        var witnessRun: UInt64?
        var mark: StoreMark?
        var isIndexing: Bool = false
        while let tag = try tag() {
            switch tag {
            case .fixed64(1): store = try fixed64()
            case .varint(2): round = try counter("round")
            case .varint(3): settledThrough = try counter("settled_through")
            case .varint(4): sentAt = try counter("sent_at")
            case .varint(5): echo = try counter("echo")
            case .fixed64(6): run = try fixed64()
            case .bytes(7):
                var reader = try message()
                answeredRun = try reader.run()
            case .bytes(8):
                var reader = try message()
                witness = try reader.witness()
            case .bytes(9):
                var reader = try message()
                let one = try reader.identifiedWitness()
                seen[StoreID(one.id)] = one.witness
                guard seen.count <= PeerBatchCodec.seenLimit else { throw .invalid("seen") }
            case .varint(20): cannotStore = try flag()
            case .varint(21): isIndexing = try flag()
            case .varint(80): epoch = try self.epoch()
            case .varint(81): clock = try varint()
            case .bytes(82):
                var reader = try message()
                witnessRun = try reader.run()
            case .bytes(83):
                var reader = try message()
                let one = try reader.identifiedWitness()
                mark = StoreMark(run: one.id, witness: one.witness)
            default: try skip(tag)
            }
        }
        var heartbeat = Heartbeat(
            store: StoreID(store),
            round: round,
            settledThrough: settledThrough,
            sentAt: Moment(microseconds: sentAt),
            echo: echo.map(Moment.init),
            run: run,
            answeredRun: answeredRun,
            witness: witness,
            seen: seen,
            epoch: epoch,
            clock: clock,
            canStore: !cannotStore
        )
        (heartbeat.witnessRun, heartbeat.mark, heartbeat.isIndexing) = (witnessRun, mark, isIndexing)
        return heartbeat
    }

    private mutating func run() throws(WireError) -> UInt64 {
        var run: UInt64 = 0
        while let tag = try tag() {
            if tag == .fixed64(1) { run = try fixed64() } else { try skip(tag) }
        }
        return run
    }

    private mutating func witness() throws(WireError) -> StoreWitness {
        var feedSequence: UInt64 = 0
        var roundBound: UInt64 = 0
        while let tag = try tag() {
            switch tag {
            case .varint(1): feedSequence = try counter("feed_sequence")
            case .varint(2): roundBound = try counter("round_bound")
            default: try skip(tag)
            }
        }
        return StoreWitness(feedSequence: feedSequence, roundBound: roundBound)
    }

    /// Reads a `SeenStore` or a `StoreMark`, which have the same layout.
    private mutating func identifiedWitness() throws(WireError) -> (id: UInt64, witness: StoreWitness) {
        var id: UInt64 = 0
        var witness = StoreWitness.none
        while let tag = try tag() {
            switch tag {
            case .fixed64(1): id = try fixed64()
            case .bytes(2):
                var reader = try message()
                witness = try reader.witness()
            default: try skip(tag)
            }
        }
        return (id, witness)
    }
}
