extension API {
    /// The members that a verification and a backup share.
    public struct ClusterJob: ResponseBody {
        public static let shape = Shape(Self())
        public let node = Member("node", .count)
        public let state = Member("state", .openChoice(ClusterJobState.self))
        public let atMost = Member("atMost", .count, "An upper bound on the number of records.")
    }

    /// The state is `notStarted` if the node has run no such job since it started. A verification never fails.
    @nonexhaustive(warn)
    public enum ClusterJobState: String, CaseIterable, Sendable {
        case notStarted = "none"
        case running, done, failed
    }

    /// The progress and results of comparing one node's replica with those of its peers.
    public struct Verification: ResponseBody {
        public static let shape = Shape(Self())
        public let job = ClusterJob()
        public let checked = Member("checked", .count)
        public let compared = Member("compared", .list(.count), "The peers that were compared.")
        public let missing = Member("missing", .list(.count), "The peers that could not be compared.")
        public let differences = Member("differences", .count)
        public let repaired = Member("repaired", .count)
        public let conflicts = Member("conflicts", .count)
        public let findings = Member("findings", .list(.object(VerificationFinding.self)), "The first 100 differences.")
    }

    public struct VerificationFinding: ResponseBody {
        public static let shape = Shape(Self())
        public let key = Member("key", .text)
        public let peer = Member("neighbour", .count)
        public let kind = Member("kind", .openChoice(DifferenceKind.self))
        public let here = Member("here", nullable: .text, "The record's ballot on this node.")
        public let there = Member("there", nullable: .text, "The record's ballot on the peer.")
        public let isRepaired = Member("isRepaired", .boolean)
    }

    @nonexhaustive(warn)
    public enum DifferenceKind: String, CaseIterable, Sendable {
        case behindHere, behindThere, conflict
    }

    /// The progress and result of verifying the checksums in one node's files.
    public struct FileCheck: ResponseBody {
        public static let shape = Shape(Self())

        public let node = Member("node", .count)
        public let state = Member("state", .openChoice(ClusterJobState.self))
        public let files = Member("files", .count)
        public let checked = Member("checked", .count)
        public let damage = Member("damage", nullable: .text, "What this check or the background check found.")
        public let problem = Member("problem", nullable: .text, "Why the check could not finish.")
    }

    /// The progress of a backup to a node's local disk.
    public struct Backup: ResponseBody {
        public static let shape = Shape(Self())
        public let job = ClusterJob()
        public let file = Member("file", nullable: .text)
        public let records = Member("registers", .count)
        public let versions = Member("versions", .count)
        public let missingVersions = Member(
            "missingVersions", .count, "The number of earlier versions that no reachable node has."
        )
        public let bytes = Member("bytes", .count)
        public let digest = Member("digest", nullable: .text)
        public let problem = Member("problem", nullable: .text)
    }
}
