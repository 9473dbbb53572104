import Crypto
import Numbering

extension Identifier {
    /// Derives the ID of a new record from the request that creates it, so that a retry maps to the same record on any
    /// node. `kind` keeps the IDs of different kinds of records apart.
    init(_ kind: String, of request: RegistryRequest) {
        self.init(hashing: "\(kind) \(request.caller.principal) \(request.id)")
    }

    /// Derives an ID that is the same on every node.
    init(hashing text: String) {
        let bytes = SHA256.hash(data: Array(text.utf8)).prefix(16)
        self.init(
            high: bytes.prefix(8).reduce(0) { $0 << 8 | UInt64($1) },
            low: bytes.dropFirst(8).reduce(0) { $0 << 8 | UInt64($1) }
        )
    }
}
