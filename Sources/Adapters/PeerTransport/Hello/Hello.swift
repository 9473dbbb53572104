import NIOHTTP1
import Paxos
import Replication

/// The handshake message that opens a peer connection. The message identifies the sender and the intended receiver
/// before the first frame is sent.
package struct Hello: Hashable, Sendable {
    package var clusterID: String
    package var epoch: UInt32
    package var node: NodeID
    package var store: StoreID
    package var addressee: NodeID
    package var program: PeerProgram?
    package var process: PeerProcess?

    package init(
        clusterID: String,
        epoch: UInt32,
        node: NodeID,
        store: StoreID,
        addressee: NodeID,
        program: PeerProgram? = nil
    ) {
        self.clusterID = clusterID
        self.epoch = epoch
        self.node = node
        self.store = store
        self.addressee = addressee
        self.program = program
    }

    /// Parses the handshake from the headers of an HTTP request.
    package init(_ headers: HTTPHeaders) throws(PeerRefusal) {
        guard try Hello.value(PeerProtocol.versionHeader, in: headers) == PeerProtocol.version else {
            throw .wrongProtocol
        }
        clusterID = try Hello.value(PeerProtocol.clusterHeader, in: headers)
        epoch = try Hello.parse(PeerProtocol.epochHeader, in: headers) { UInt32($0) }
        node = try Hello.parse(PeerProtocol.nodeHeader, in: headers, NodeID.init(number:))
        store = try Hello.parse(PeerProtocol.storeHeader, in: headers) { UInt64($0, radix: 16).map(StoreID.init) }
        addressee = try Hello.parse(PeerProtocol.addresseeHeader, in: headers, NodeID.init(number:))
        program = headers.first(name: PeerProtocol.programHeader).flatMap(PeerProgram.init(header:))
        process = headers.first(name: PeerProtocol.processHeader).flatMap(PeerProcess.init(header:))
    }

    package var headers: HTTPHeaders {
        var headers: HTTPHeaders = [
            PeerProtocol.versionHeader: PeerProtocol.version,
            PeerProtocol.clusterHeader: clusterID,
            PeerProtocol.epochHeader: String(epoch),
            PeerProtocol.nodeHeader: String(node.rawValue),
            PeerProtocol.storeHeader: store.description,
            PeerProtocol.addresseeHeader: String(addressee.rawValue),
        ]
        if let program { headers.add(name: PeerProtocol.programHeader, value: program.header) }
        if let process { headers.add(name: PeerProtocol.processHeader, value: process.header) }
        return headers
    }

    private static func value(_ name: String, in headers: HTTPHeaders) throws(PeerRefusal) -> String {
        let values = headers[name]
        guard values.count == 1 else { throw .malformedHello(header: name) }
        return values[0]
    }

    private static func parse<Value>(
        _ name: String,
        in headers: HTTPHeaders,
        _ parse: (String) -> Value?
    ) throws(PeerRefusal) -> Value {
        guard let value = parse(try value(name, in: headers)) else { throw .malformedHello(header: name) }
        return value
    }
}

extension NodeID {
    /// Parses an untrusted decimal node number.
    fileprivate init?(number: String) {
        guard let number = UInt64(number) else { return nil }
        self.init(checking: number)
    }
}
