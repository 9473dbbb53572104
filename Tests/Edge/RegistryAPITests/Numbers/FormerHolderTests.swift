import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("Who reads past and overwritten values", .inEachCountry)
struct FormerHolderTests {
    let api: APIFixture
    let path = "/v1/numbers/\(home)2127360001"

    init() async throws {
        api = try await APIFixture()
    }

    private var verizon: String { api.core.verizonToken }
    private var telnyx: String { api.core.telnyxToken }

    /// Has a carrier hold the number with a private note, or only reserve it, and lets that run out.
    private func holdAndLapse(as token: String, note: String?) async throws {
        if let note {
            try #require(
                try await api.ask(.post, path + "/allocate", as: token, #"{"notes": "\#(note)"}"#).status < 300
            )
        }
        try #require(try await api.ask(.post, path + (note == nil ? "/reserve" : "/release"), as: token).status < 300)
        api.core.clock.advance(days: 400)
        await api.core.registry.numbers.expireDue()
    }

    @Test("The last holder reads its versions after aging or a reservation ends", arguments: [true, false])
    func lastHolder(isReserved: Bool) async throws {
        let start = api.core.clock.now
        try await holdAndLapse(as: verizon, note: isReserved ? nil : "own note")
        let limited = try await api.makeKey(#""scopes": ["showNumber"],"#, as: verizon).token
        for read in ["/history", "?version=1", "?asOf=\(start)"] {
            let reply = try await api.ask(.get, path + read, as: verizon)
            #expect(
                reply.status == 200 && reply.text.contains(isReserved ? "reserved" : "own note"),
                "\(read): \(reply.text)"
            )
            for token in [telnyx, limited] { #expect(try await api.ask(.get, path + read, as: token).status == 403) }
        }
    }

    @Test("The last holder sees nothing private of an earlier holder, who sees nothing anymore")
    func earlierHolder() async throws {
        try await holdAndLapse(as: telnyx, note: "their note")
        try await holdAndLapse(as: verizon, note: "own note")
        for read in ["/history", "?version=1"] {
            let reply = try await api.ask(.get, path + read, as: verizon)
            #expect(reply.status == 200 && !reply.text.contains("their note"), "\(read)")
            #expect(try await api.ask(.get, path + read, as: telnyx).status == 403)
        }
    }

    @Test("An erasure does not end the last holder's access")
    func erasure() async throws {
        try await holdAndLapse(as: verizon, note: "own note")
        #expect(try await api.ask(.post, path + "/erase", as: api.core.administratorToken).status == 200)
        let reply = try await api.ask(.get, path + "/history", as: verizon)
        #expect(reply.status == 200 && !reply.text.contains("own note"))
    }

    @Test("An import's preview shows old values only to a key that could read them by updating the number")
    func preview() async throws {
        _ = try await api.ask(.post, path + "/allocate", as: verizon, #"{"notes": "own note"}"#)
        let importer = try await api.makeKey(#""scopes": ["importNumbers", "allocateNumber"],"#, as: verizon).token
        for token in [verizon, importer, telnyx] {
            let reply = try await api.ask(
                .post,
                "/v1/numbers/import?dryRun=true",
                as: token,
                "number,notes\n\(home)2127360001,new\n",
                headers: [.contentType: "text/csv"]
            )
            #expect(reply.text.contains("own note") == (token == verizon), "\(reply.text)")
        }
    }
}
