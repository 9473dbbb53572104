import Formats
import HTTPTypes
import Registry
import RegistryTestSupport
import Testing

@Suite("Who sees what", .inEachCountry)
struct PrivacyTests {
    let owned: OwnedNumber
    let path = OwnedNumber.path
    var api: APIFixture { owned.api }

    init() async throws { owned = try await OwnedNumber() }

    @Test("An owner who stops a port sees only its own numbers of the order, and an auditor sees no details")
    func portOrder() async throws {
        let subscriber = try await owned.subscriber()
        _ = try await api.ask(.post, "/v1/numbers/\(home)2127360002/allocate", as: owned.verizon)
        let body = """
            {"numbers": ["\(OwnedNumber.number)", "\(home)2127360002"], "dueAt": "2026-02-07T22:00-05:00", "name": "MARK-name",
             "accountNumber": "MARK-account", "reference": "MARK-reference", "remarks": "MARK-remarks"}
            """
        let placed = try await api.placeOrder(as: owned.telnyx, body)
        let order = "/v1/port-orders/" + (try #require(placed["id"]?.string, "\(placed.text)"))
        let auditor = try await owned.auditor()
        for read in [order, "/v1/port-queue?ocn=073H"] {
            let reply = try await api.ask(.get, read, as: auditor)
            #expect(reply.status == 200 && reply.text.contains("requested") && !reply.text.contains("MARK"))
        }
        let stop = #"{"numbers": ["\#(OwnedNumber.number)"], "remarks": "mine"}"#
        for (token, query) in [(subscriber, "?dryRun=true"), (owned.acme, "?dryRun=true"), (subscriber, "")] {
            let reply = try await api.ask(.post, order + "/cancel" + query, as: token, stop)
            #expect(reply.status == 200 && reply["numbers"]?.elements?.count == 1, "\(reply.text)")
            #expect(!reply.text.contains("MARK") && !reply.text.contains("\(home)2127360002"))
        }
        let desk = try await api.ask(.get, order, as: owned.verizon)
        #expect(desk["accountNumber"] == "MARK-account" && desk["remarks"] == "MARK-remarks")
    }

    @Test("The history names a person only within that person's carrier")
    func authors() async throws {
        try await AccountTests.make(api, "jane@verizon.example", role: "carrier")
        let jane = try await AccountTests.logIn(api)
        _ = try await api.ask(.patch, path, as: jane, #"{"type": "voip"}"#, key: "jane-ticket")
        _ = try await api.ask(.patch, path, as: owned.acme, #"{"cnam": "ACME"}"#, key: "cat-ticket")
        func actors(_ token: String) async throws -> [String] {
            let history = try await api.ask(.get, path + "/history", as: token)
            let versions = try #require(history["versions"]?.elements, "\(history.text)")
            return versions[1...2].flatMap { [$0["actor"]?.string ?? "", $0["requestId"]?.string ?? ""] }
        }
        #expect(try await actors(jane) == ["jane@verizon.example", "jane-ticket", "cat@acme.example", "cat-ticket"])
        #expect(try await actors(owned.acme) == ["OCN 9104", "withheld", "cat@acme.example", "cat-ticket"])
        let auditor = try await owned.auditor()
        #expect(try await actors(auditor) == ["jane@verizon.example", "jane-ticket", "customer", "withheld"])
        let feed = try await api.ask(.get, "/v1/changes?kind=number", as: auditor)
        #expect(feed["items"]?.elements?.map { $0["actor"] } == ["customer"])
        _ = try await api.ask(.post, path + "/port/hand-over", as: jane, #"{"ocn": "073H"}"#)
        #expect(try await actors(owned.telnyx) == ["OCN 9104", "withheld", "customer", "withheld"])
    }

    @Test("Neither the public, nor other carriers, nor the next holder see a former subscriber")
    func formerSubscriber() async throws {
        let feed = try await api.ask(.get, "/v1/changes?kind=number", as: owned.telnyx).text
        #expect(feed.contains("ACME SALES") && !feed.contains("Acme Way"))
        #expect(try await api.ask(.post, path + "/release", as: owned.verizon)["cnam"] == "ACME SALES")
        for reader in [nil, owned.telnyx] { #expect(try await api.ask(.get, path, as: reader)["cnam"] == .null) }
        #expect(try await api.must(.get, path + "/cnam", as: owned.telnyx).text == "")
        api.core.clock.advance(days: 400)
        #expect(try await !api.ask(.get, "/v1/changes?kind=number", as: owned.telnyx).text.contains("ACME"))
        #expect(try await api.ask(.post, path + "/allocate", as: owned.telnyx).status == 201)
        for read in ["/history?verify=true", "?version=1", "?version=2", "?asOf=2026-02-01"] {
            let reply = try await api.ask(.get, path + read, as: owned.telnyx)
            #expect(reply.status == 200 && !reply.text.lowercased().contains("acme"), "\(reply.text)")
        }
        #expect(try await api.ask(.get, path + "?version=1", as: owned.root)["cnam"] == "ACME SALES")
    }

    @Test("A caller name is for carriers and the number's owner, and not for the public or other subscribers")
    func callerName() async throws {
        let other: String = "\(home)2127360002"
        try await api.must(.post, "/v1/numbers/\(other)/allocate", as: owned.verizon)
        try await api.inviteAndAccept("/v1/numbers/" + other)
        let neighbor: String = try await api.logIn("number", other)
        for read in ["", "/cnam", "/cnam?format=text"] {
            for reader in [owned.acme, owned.telnyx] {
                #expect(try await api.must(.get, path + read, as: reader).text.contains("ACME SALES"))
            }
            for reader in [nil, neighbor] {
                #expect(try await !api.ask(.get, path + read, as: reader).text.contains("ACME"))
            }
        }
    }

    @Test("The history marks a stranger's reset request as an attempt")
    func attempts() async throws {
        _ = try await api.ask(.post, path + "/reset")
        let versions = try await api.ask(.get, path + "/history", as: owned.verizon)["versions"]?.elements
        #expect(versions?.map { $0["attempt"] } == [nil, .bool(true)])
    }

    @Test("An auditor does not get a carrier's contacts from its history")
    func carrierContacts() async throws {
        let contacts = #"{"contacts": [{"name": "Port desk", "mail": "desk@verizon.example"}]}"#
        _ = try await api.ask(.patch, "/v1/ocns/9104", as: owned.root, contacts)
        #expect(try await api.ask(.get, "/v1/ocns/9104/history", as: owned.verizon).text.contains("desk@"))
        let audited = try await api.ask(.get, "/v1/ocns/9104/history", as: owned.auditor())
        #expect(audited.status == 200 && !audited.text.contains("desk@"))
    }

    @Test("Anonymous lookups are rate-limited; keys and route lookups are not")
    func anonymousLookups() async throws {
        for index in 0..<RegistryLimits().anonymousLookups.burst {
            try #require(try await api.ask(.get, path + (index.isMultiple(of: 2) ? "" : "/state")).status == 200)
        }
        let refused = try await api.ask(.get, path)
        #expect(refused.status == 429 && refused.headers[.retryAfter] != nil)
        #expect(try await api.ask(.get, path, as: owned.telnyx).status == 200)
        #expect(try await api.ask(.get, path + "/route").status == 200)
        api.core.clock.advance(seconds: 1)
        #expect(try await api.ask(.get, path).status == 200)
    }
}
