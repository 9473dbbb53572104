import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryHTTP
import RegistryTestSupport
import Replication
import Testing

@Suite("Erasure over HTTP")
struct ErasureTests {
    let api: APIFixture
    let number = "/v1/numbers/+12122200123"
    /// Every value that is to be erased contains this, in capital or small letters.
    let mark = "zebulon"

    /// Carriers' keys with every scope.
    private let verizon: String
    private let telnyx: String

    init() async throws {
        let api = try await APIFixture()
        func key(_ ocn: String) async throws -> String {
            let scopes = Numbering.Operation.allCases.filter { $0.isScope(of: .carrier) }.map(\.rawValue)
            let members = #""role": "carrier", "ocn": "\#(ocn)", "scopes": \#(scopes),"#
            return try await api.makeKey(members, as: api.core.administratorToken).token
        }
        self.api = api
        verizon = try await key("9104")
        telnyx = try await key("073H")
    }

    private var root: String { api.core.administratorToken }

    /// Sends a request that has to succeed.
    @discardableResult
    private func send(
        _ method: HTTPRequest.Method,
        _ path: String,
        as token: String,
        _ body: String? = nil
    ) async throws -> Reply {
        let reply = try await api.ask(method, path, as: token, body)
        try #require((200..<300).contains(reply.status), "\(method) \(path): \(reply.text)")
        return reply
    }

    /// The registers that have the mark in any version.
    private func marked() async -> [String] {
        let mark = mark
        let keys = await api.core.registers.keys(withContent: { content in
            String(decoding: content, as: UTF8.self).lowercased().contains(mark)
        })
        return keys.map(\.text)
    }

    private func versions(_ path: String, as token: String) async throws -> [JSONValue] {
        let history = try await send(.get, path + "/history?verify=true", as: token)
        #expect(history["verified"] == .bool(true), "\(history.text)")
        return history["versions"]?.elements ?? []
    }

    private func allocateMarked() async throws {
        let fields = #"{"cnam": "ZEBULON PIKE", "notes": "zebulon", "tags": ["zebulon"], "reference": "zebulon"}"#
        try await send(.post, number + "/allocate", as: verizon, fields)
    }

    // MARK: - Numbers

    @Test("A former subscriber is erased, the current one stays, and the history verifies and says so")
    func formerSubscriber() async throws {
        try await allocateMarked()
        try await send(.post, number + "/release", as: verizon)
        api.core.clock.advance(days: 400)
        try await send(.post, number + "/allocate", as: verizon, #"{"cnam": "ANN ROE"}"#)
        try await send(.patch, number, as: verizon, #"{"cnam": "ANN POE"}"#)
        let hashes = try await versions(number, as: root).map { $0["hash"] }
        let trial = try await send(.post, number + "/erase?dryRun=true", as: verizon)
        #expect(await marked().count == 1)
        let report = try await send(.post, number + "/erase", as: verizon)
        #expect(report.json == trial.json)
        #expect(report["erased"] == .array([.string("formerSubscribers")]) && report["versions"] == .number("2"))
        #expect(await marked() == [])
        let after = try await versions(number, as: root)
        #expect(Array(after.map { $0["hash"] }.prefix(4)) == hashes)
        #expect(after.map { $0["erased"] != nil } == [true, true, false, false, false])
        #expect(after.last?["operation"] == .string("eraseData") && after.last?["role"] == .string("carrier"))
        #expect(after.last?["erases"]?.elements?.first?["throughVersion"] == .number("2"))
        let first = try await send(.get, number + "?version=1", as: root)
        #expect(first["cnam"] == .null && first["ocn"] == .string("9104"))
        #expect(try await send(.get, number + "?version=3", as: root)["cnam"] == .string("ANN ROE"))
        // Repeating it writes nothing, and a later change keeps the rule that the history needs to verify.
        #expect(try await send(.post, number + "/erase", as: root)["erased"] == .array([]))
        let current = try await send(.patch, number, as: verizon, #"{"notes": "later"}"#)
        #expect(current["version"] == .number("6") && current["cnam"] == .string("ANN POE"))
        #expect(try await versions(number, as: root).count == 6)
    }

    @Test("A number in use has nothing to erase; an aging one loses its last subscriber and keeps aging")
    func aging() async throws {
        try await allocateMarked()
        try await send(.patch, number, as: verizon, #"{"notes": "changed"}"#)
        #expect(try await send(.post, number + "/erase", as: root)["erased"] == .array([]))
        let released = try await send(.post, number + "/release", as: verizon)
        #expect(try await send(.post, number + "/erase", as: verizon)["versions"] == .number("3"))
        #expect(await marked() == [])
        let current = try await send(.get, number, as: verizon)
        #expect(current["state"] == .string("aging") && current["state_until"] == released["state_until"])
        #expect(try await send(.post, number + "/erase", as: verizon)["erased"] == .array([]))
    }

    @Test("A carrier erases its own versions only, and is told that others remain")
    func twoCarriers() async throws {
        try await allocateMarked()
        #expect(try await api.ask(.post, number + "/erase", as: telnyx).code == "not-holder")
        try await send(.post, number + "/port/hand-over", as: verizon, #"{"ocn": "073H"}"#)
        #expect(try await send(.post, number + "/erase", as: verizon)["erased"] == .array([]), "the subscriber stayed")
        try await send(.post, number + "/release", as: telnyx)
        let report = try await send(.post, number + "/erase", as: telnyx)
        #expect(report["versions"] == .number("2") && report["remainingVersions"] == .number("1"), "\(report.text)")
        #expect(await marked().count == 1)
        #expect(try await send(.post, number + "/erase", as: verizon)["remainingVersions"] == .number("0"))
        #expect(await marked() == [])
        #expect(try await versions(number, as: root).count == 5)
    }

    @Test("The details of a port stay while it is open, and can be erased when it is finished")
    func portDetails() async throws {
        try await send(.post, number + "/allocate", as: verizon, #"{"cnam": "ANN ROE"}"#)
        try await send(.post, number + "/port", as: telnyx, #"{"name": "Zebulon", "accountNumber": "zebulon-1"}"#)
        #expect(try await send(.post, number + "/erase", as: root)["erased"] == .array([]))
        try await send(.post, number + "/port/cancel", as: telnyx)
        #expect(try await send(.post, number + "/erase", as: telnyx)["erased"] == .array([.string("portDetails")]))
        #expect(await marked() == [])
        #expect(try await send(.get, number, as: verizon)["cnam"] == .string("ANN ROE"))
    }

    @Test("A version that names an erased hash without a rule for it breaks the chain")
    func uncoveredVersion() async throws {
        try await allocateMarked()
        try await send(.post, number + "/release", as: verizon)
        let key = RegisterKey("n12122200123")
        let second = try #require(api.core.registers.local(key)?.version)
        try await send(.post, number + "/erase", as: verizon)
        api.core.registers.overwrite(key, second)
        #expect(try await send(.get, number + "/history?verify=true", as: root)["verified"] == .bool(false))
    }

    @Test("Erasure needs the scope and the expected version, and the registry's update lock holds the data")
    func guards() async throws {
        try await allocateMarked()
        try await send(.post, number + "/release", as: verizon)
        try await send(.post, number + "/reclaim", as: verizon)
        let narrow = try await send(.post, "/v1/api-keys", as: verizon, #"{"name": "n", "scopes": ["updateNumber"]}"#)
        #expect(try await api.ask(.post, number + "/erase", as: narrow["token"]?.string).status == 403)
        #expect(try await api.ask(.post, number + "/erase").status == 401)
        #expect(try await api.ask(.post, number + "/erase", as: root, headers: [.ifMatch: "\"1\""]).status == 412)
        #expect(try await api.ask(.post, number + "/erase", as: root, #"{"dryRun": true}"#).status == 422)
        #expect(try await api.ask(.post, "/v1/numbers/+12122200124/erase", as: root).code == "not-assigned")
        try await send(.post, number + "/lock", as: root, #"{"locks": ["registry_update"]}"#)
        #expect(try await api.ask(.post, number + "/erase", as: verizon).code == "locked")
        api.core.clock.advance(days: 40)
        #expect(await api.core.registry.erasures.applyRetention(days: 30))
        #expect(
            try await api.ask(.post, number + "/erase", as: root, headers: [.known("Override-Hold"): "true"]).json?[
                "versions"
            ] == .number("2")
        )
    }

    @Test("No key gets the scope by default; an unrestricted administrator's key can erase and can grant it")
    func scope() async throws {
        try await allocateMarked()
        let erase = number + "/erase"
        let refused = try await api.ask(.post, erase, as: api.core.verizonToken)
        #expect(refused.status == 403 && refused.text.contains("--scope eraseData"), "\(refused.text)")
        let wanted = #"{"name": "n", "role": "carrier", "ocn": "9104", "scopes": ["eraseData"]}"#
        #expect(try await api.ask(.post, "/v1/api-keys", as: api.core.verizonToken, wanted).status == 422)
        let administrator = try await api.makeKey(#""role": "systemAdministrator","#, as: root).token
        for token in [root, administrator] {
            #expect(try await !send(.get, "/v1/session", as: token).text.contains("eraseData"))
            try await send(.post, erase, as: token)
        }
        let narrow = Numbering.Operation.allCases.filter { $0.isDefaultScope(of: .systemAdministrator) }
            .filter { $0 != .manageHooks }.map(\.rawValue)
        let restricted = try await api.makeKey(#""role": "systemAdministrator", "scopes": \#(narrow),"#, as: root)
        #expect(try await api.ask(.post, erase, as: restricted.token).status == 403)
        try await AccountTests.make(api, "jane@verizon.example", role: "carrier")
        let session = try await AccountTests.logIn(api)
        #expect(try await !send(.post, "/v1/api-keys", as: session, #"{"name": "n"}"#).text.contains("eraseData"))
        let granted = try #require(try await send(.post, "/v1/api-keys", as: session, wanted)["token"]?.string)
        try await send(.post, erase, as: granted)
    }

    // MARK: - Jobs

    private let job = #"{"operation": "update", "where": {"q": "zebulon"}, "fields": {"notes": "zebulon"}}"#

    private func finishJob(_ id: String, as token: String) async throws {
        try #require(try await api.ask(.post, "/v1/orders", as: token, job, key: id).status == 202)
        await api.core.registry.jobs.waitForJobs()
        try #require(try await send(.get, "/v1/orders/" + id, as: token)["state"] == .string("done"))
    }

    @Test("A job is erased 30 days after its end, and its ID can't run it again")
    func oldJob() async throws {
        try await finishJob("spring", as: verizon)
        api.core.clock.advance(days: 29)
        await api.core.registry.erasures.eraseOldJobs()
        #expect(await marked().count == 1)
        api.core.clock.advance(days: 2)
        await api.core.registry.erasures.eraseOldJobs()
        #expect(await marked() == [])
        #expect(try await api.ask(.get, "/v1/orders/spring", as: verizon).status == 404)
        #expect(try await api.ask(.delete, "/v1/orders/spring", as: verizon).status == 404)
        let again = try await api.ask(.post, "/v1/orders", as: verizon, job, key: "spring")
        #expect((400..<500).contains(again.status), "\(again.text)")
        #expect(await marked() == [])
    }

    @Test("An account's finished jobs are erased with it, and those of a similar address stay")
    func jobOfAccount() async throws {
        for (mail, id) in [("ann@verizon.example", "own"), ("joann@verizon.example", "other")] {
            try await AccountTests.make(api, mail, role: "carrier")
            try await finishJob("job-" + id, as: try await AccountTests.logIn(api, mail))
        }
        try await send(.post, "/v1/accounts/ann@verizon.example/disable", as: root)
        try await send(.post, "/v1/accounts/ann@verizon.example/erase?dryRun=true", as: root)
        #expect(await marked().count == 2)
        try await send(.post, "/v1/accounts/ann@verizon.example/erase", as: root)
        #expect(await marked().count == 1)
        try await send(.get, "/v1/orders/job-other", as: verizon)
    }

    // MARK: - Other records

    private func placeMarkedOrder() async throws -> String {
        try await send(.post, "/v1/numbers/+12127360001/allocate", as: verizon)
        let body = """
            {"numbers": ["+12127360001"], "dueAt": "2026-02-07T22:00-05:00", "name": "Zebulon", "accountNumber": "zebulon",
            "reference": "zebulon", "remarks": "ask for Zebulon"}
            """
        return "/v1/port-orders/"
            + (try #require(try await api.placeOrder(as: telnyx, body)["id"]?.string))
    }

    @Test("A port order can be erased by its carriers once it is finished")
    func portOrder() async throws {
        let order = try await placeMarkedOrder()
        #expect(try await api.ask(.post, order + "/erase", as: telnyx).status == 422)
        try await send(.post, order + "/cancel", as: telnyx)
        let other = try await api.makeKey(#""role": "carrier", "ocn": "0341", "scopes": ["eraseData"],"#, as: root)
        #expect(try await api.ask(.post, order + "/erase", as: other.token).status == 404)
        #expect(try await send(.post, order + "/erase", as: verizon)["erased"] == .array([.string("portOrder")]))
        #expect(await marked() == [])
        #expect(try await send(.get, order, as: telnyx)["state"] == .string("cancelled"))
    }

    @Test("A removed customer is erased with its accounts, and a change of customer ends a subscriber's time")
    func customer() async throws {
        let body = #"{"name": "Zebulon Inc.", "reference": "zebulon", "contact": {"name": "Zebulon"}}"#
        let id = try #require(try await send(.post, "/v1/customers", as: verizon, body)["id"]?.string)
        let user = #"{"mail": "z@acme.example", "name": "Zebulon", "role": "customer", "customer": "\#(id)"}"#
        try await send(.post, "/v1/accounts", as: verizon, user)
        try await send(.post, number + "/allocate", as: verizon, #"{"customer": "\#(id)", "cnam": "ZEBULON"}"#)
        #expect(try await api.ask(.post, "/v1/customers/zebulon/erase", as: verizon).status == 422)
        try await send(.patch, number, as: verizon, #"{"customer": null, "cnam": "ANN ROE"}"#)
        try await send(.delete, "/v1/customers/\(id)", as: verizon)
        #expect(try await api.ask(.post, "/v1/customers/\(id)/erase", as: telnyx).status == 404)
        let report = try await send(.post, "/v1/customers/zebulon/erase", as: verizon)
        #expect(report["versions"] == .number("2") && report["accounts"] == .number("1"), "\(report.text)")
        try await send(.post, number + "/erase", as: verizon)
        #expect(await marked() == [])
        #expect(try await versions("/v1/customers/\(id)", as: verizon).last?["erases"] != nil)
        #expect(try await send(.get, number, as: verizon)["cnam"] == .string("ANN ROE"))
    }

    @Test("An erased account leaves every answer, its credentials end, and its address can be used again")
    func account() async throws {
        let mail = "zebulon@verizon.example"
        let path = "/v1/accounts/" + mail
        try await AccountTests.make(api, mail, role: "carrier")
        let session = try await AccountTests.logIn(api, mail)
        try await send(.post, number + "/allocate", as: session, #"{"cnam": "ANN ROE"}"#)
        let key = try await send(.post, "/v1/api-keys", as: session, #"{"name": "script"}"#)["token"]?.string
        #expect(try await api.ask(.post, path + "/erase", as: root).status == 422)
        try await send(.post, path + "/disable", as: root)
        for token in [verizon, telnyx] { #expect(try await api.ask(.post, path + "/erase", as: token).status == 404) }
        #expect(try await send(.post, path + "/erase", as: root)["otherRecords"] == .number("3"))
        // Only the record whose key it is still has the address.
        #expect(await marked() == ["u" + mail])
        for list in ["/v1/accounts", "/v1/api-keys", "/v1/changes", number + "/history"] {
            #expect(try await !send(.get, list, as: root).text.contains(mark), "\(list)")
        }
        #expect(try await versions(number, as: root).count == 2)
        #expect(try await send(.get, number, as: root)["cnam"] == .string("ANN ROE"))
        let history = try await versions(path, as: root)
        #expect(history.last?["erases"] != nil && !"\(history)".contains("Jane Doe"))
        #expect(try await api.ask(.get, path + "/history", as: telnyx).status == 404)
        #expect(try await api.ask(.get, path, as: root).status == 404)
        #expect(try await api.ask(.post, path + "/enable", as: root).status == 404)
        let erased = api.core.registers.local(RegisterKey("u" + mail))
        _ = try await api.ask(.post, "/v1/session", #"{"mail": "\#(mail)", "password": "wrong password"}"#)
        _ = try await api.ask(.post, path + "/reset")
        _ = try await api.ask(.post, path + "/reset", #"{"code": "0000-0000", "password": "a long new password"}"#)
        #expect(api.core.registers.local(RegisterKey("u" + mail))?.version == erased?.version)
        try await AccountTests.make(api, mail, role: "carrier")
        for token in [session, key] { #expect(try await api.ask(.get, "/v1/session", as: token).status == 401) }
        #expect(try await versions(path, as: root).count > history.count)
    }

    @Test("A restart does not bring back the cluster's first account after it was erased")
    func firstAccount() async throws {
        let mail = try #require(MailAddress("first@registry.example"))
        let first = BootstrapAccount.make(mail: mail, cost: ScryptCost(logRounds: 4, blockSize: 8, parallelism: 1))
        _ = try await api.core.registry.accounts.bootstrap(first.account)
        try await send(.post, "/v1/accounts/\(mail)/disable", as: root)
        try await send(.post, "/v1/accounts/\(mail)/erase", as: root)
        _ = try? await api.core.registry.accounts.bootstrap(first.account)
        let body = #"{"mail": "\#(mail)", "password": "\#(first.password)"}"#
        #expect(try await api.ask(.post, "/v1/session", body).status == 401)
    }

    // MARK: - Retention

    @Test("The retention period erases the browser's name from a subscriber's expired session")
    func subscriberSession() async throws {
        try await send(.post, number + "/allocate", as: verizon)
        try await api.inviteAndAccept(number)
        let body = #"{"number": "+12122200123", "password": "\#(APIFixture.password)"}"#
        try #require(try await api.ask(.post, "/v1/session", body, headers: [.userAgent: "Zebulon"]).status == 201)
        #expect(await api.core.registry.erasures.applyRetention(days: 30))
        #expect(await marked().count == 1)
        api.core.clock.advance(days: 31)
        #expect(await api.core.registry.erasures.applyRetention(days: 30))
        #expect(await marked() == [])
    }

    @Test("The retention period erases what is old enough, once, and only while the node's time is certain")
    func retention() async throws {
        try await allocateMarked()
        try await send(.post, try await placeMarkedOrder() + "/cancel", as: telnyx)
        try await send(.post, "/v1/customers", as: verizon, #"{"name": "Zebulon", "reference": "Z"}"#)
        try await send(.delete, "/v1/customers/Z", as: verizon)
        let user = #"{"mail": "z@verizon.example", "name": "Zebulon", "role": "carrier", "ocn": "9104"}"#
        try await send(.post, "/v1/accounts", as: root, user)
        try await send(.post, "/v1/accounts/z@verizon.example/disable", as: root)
        api.core.clock.advance(days: 20)
        try await send(.post, number + "/release", as: verizon)
        let secondNode = api.core.anotherNode()
        await secondNode.start()
        let (own, other) = (api.core.registry.erasures, secondNode.erasures)
        #expect(await own.applyRetention(days: 30))
        #expect(await marked().count == 4)
        api.core.clock.advance(days: 11)
        api.core.registers.setTimeCertain(false)
        #expect(await !own.applyRetention(days: 30))
        #expect(await marked().count == 4)
        api.core.registers.setTimeCertain(true)
        #expect(await own.applyRetention(days: 30))
        #expect(await marked() == ["n12122200123"], "it was released 11 days ago")
        api.core.clock.advance(days: 20)
        async let first = own.applyRetention(days: 30)
        async let second = other.applyRetention(days: 30)
        let outcomes = await [first, second]
        #expect(outcomes == [true, true])
        #expect(await marked() == [])
        #expect(try await versions(number, as: root).count == 3)
    }
}
