import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Replication
import Testing
import Wire

/// What the tests of mergers share. Verizon is merged into Telnyx, and T-Mobile is a third carrier.
protocol MergerFixture {
    var owned: OwnedNumber { get }
}

extension OwnedNumber {
    /// Adds T-Mobile, 6529, and returns its API key.
    func thirdCarrier() async throws -> String {
        try await api.must(
            .post,
            "/v1/ocns",
            as: root,
            #"{"ocn": "6529", "company": "T-Mobile", "routingNumber": "\#(home)4159990000", "declinesSubscriberPorts": false}"#
        )
        return try await api.makeKey(#""ocn": "6529", "role": "carrier","#, as: root).token
    }
}

extension MergerFixture {
    var api: APIFixture { owned.api }
    var root: String { owned.root }

    static func body(_ blocks: [String]) -> String {
        let list = blocks.isEmpty ? "" : #", "blocks": [\#(blocks.map { #""\#($0)""# }.joined(separator: ","))]"#
        return #"{"from": "9104", "to": "073H"\#(list)}"#
    }

    /// Runs a merger of Verizon into Telnyx to its end.
    @discardableResult
    func merge(_ blocks: String...) async throws -> Reply {
        let id = try #require(try await api.must(.post, "/v1/mergers", as: root, Self.body(blocks))["id"]?.string)
        await api.core.registry.mergers.workOnce()
        let merger = try await api.must(.get, "/v1/mergers/" + id, as: root)
        #expect(merger["state"]?.string == "completed", "\(merger.text)")
        return merger
    }

    func allocate(_ number: String, _ fields: String = "{}", as token: String? = nil) async throws {
        try await api.must(.post, "/v1/numbers/\(number)/allocate", as: token ?? owned.verizon, fields)
    }

    func record(_ number: String) throws -> NumberRecord {
        let key = RegisterKeys.key(RegistryFixture.number(number))
        return try NumberRecord(decoding: try #require(api.core.registers.local(key)).version.content)
    }
}
