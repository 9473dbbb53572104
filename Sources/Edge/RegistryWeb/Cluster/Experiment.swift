import Numbering

/// The cluster controls of the experiment page. The node provides these controls if the configuration enables
/// experiments.
public protocol Experiment: Sendable {
    /// Disconnects this node from its peers, or reconnects it.
    func setCut(_ isCut: Bool)

    /// Whether this node is disconnected from its peers.
    var isCut: Bool { get }

    /// The recorded messages about a number that this node sent, or dropped on arrival, oldest first.
    func trace(of number: TelephoneNumber) -> [TracedMessage]

    /// Sends an HTTP request to another node and returns the response's status and body.
    func ask(_ node: UInt16, _ request: NodeRequest) async throws -> (status: Int, body: String)
}

/// An HTTP request to another node.
public struct NodeRequest: Hashable, Sendable {
    public var method: String
    /// The request path, such as `/v1/numbers/+12125550123/allocate`.
    public var path: String
    public var headers: [String: String]
    public var body: String

    public init(_ method: String, _ path: String, headers: [String: String] = [:], body: String = "") {
        self.method = method
        self.path = path
        self.headers = headers
        self.body = body
    }
}

/// One message of a consensus round, as a node recorded it.
public struct TracedMessage: Hashable, Sendable {
    /// Microseconds since 1970 on that node's wall clock.
    public var microseconds: UInt64
    public var from: UInt16
    public var to: UInt16
    /// The message type, such as `prepare`, `promise`, `accept`, `accepted`, `refused` or `chosen`.
    public var kind: String
    /// The ballot's epoch, round and node, such as `1.3.2`. The text is empty if the message has no ballot.
    public var ballot: String
    /// In a refusal, the ballot that was refused in favor of `ballot`. Otherwise the text is empty.
    public var refused: String
    /// Whether the message was dropped because the node was disconnected.
    public var isLost: Bool

    public init(
        microseconds: UInt64,
        from: UInt16,
        to: UInt16,
        kind: String,
        ballot: String,
        refused: String = "",
        isLost: Bool
    ) {
        self.microseconds = microseconds
        self.from = from
        self.to = to
        self.kind = kind
        self.ballot = ballot
        self.refused = refused
        self.isLost = isLost
    }

    /// The one-line text encoding that is sent to other nodes.
    var line: String {
        "\(microseconds) \(from) \(to) \(kind) \(ballot.isEmpty ? "-" : ballot) \(isLost ? 1 : 0) \(refused)"
    }

    /// Parses the format of `line`.
    init?(line: Substring) {
        let words = line.split(separator: " " as Character).map(String.init)
        guard words.count >= 6, let time = UInt64(words[0]), let from = UInt16(words[1]), let to = UInt16(words[2])
        else {
            return nil
        }
        self.init(
            microseconds: time,
            from: from,
            to: to,
            kind: words[3],
            ballot: words[4] == "-" ? "" : words[4],
            refused: words.count > 6 ? words[6] : "",
            isLost: words[5] == "1"
        )
    }
}
