import Formats
import HTTPTypes
import Numbering
import RegistryTestSupport
import Testing

@Suite("One list of ports for programs", .inEachCountry)
struct PortQueueTests: MergerFixture {
    let owned: OwnedNumber
    private let numbers = (1...6).map { "\(home)212736000\($0)" }

    init() async throws {
        owned = try await OwnedNumber()
        for number in numbers[1...] { try await allocate(number, #"{"customer": "bolt"}"#) }
    }

    private func queue(_ query: String = "", as token: String? = nil) async throws -> [JSONValue] {
        try #require(try await api.must(.get, "/v1/port-queue" + query, as: token ?? owned.verizon)["items"]?.elements)
    }

    private func request(_ number: String, _ body: String = "{}") async throws -> String {
        try await api.must(.post, "/v1/numbers/\(number)/port", as: owned.telnyx, body)
        return "/v1/numbers/\(number)/port"
    }

    @Test("It has both sides and every kind, with verdicts, and what needs the reader comes first")
    func oneList() async throws {
        let approved = try await request(numbers[0])
        try await api.must(.post, approved + "/approve", as: owned.verizon)
        try await api.must(.post, "/v1/numbers/\(numbers[1])/port/hand-over", as: owned.verizon, #"{"ocn": "073H"}"#)
        let reversal = try await api.must(.post, "/v1/numbers/\(numbers[1])/port/reverse", as: owned.telnyx, "{}")
        let order = try await api.orderPort(of: Array(numbers[2...3]), as: owned.telnyx)
        let single = try await request(numbers[4], #"{"name": "Zed"}"#)
        let theirs = "\(home)2127360100"
        try await allocate(theirs, as: owned.telnyx)
        try await api.must(.post, "/v1/numbers/\(theirs)/port", as: owned.verizon, "{}")

        let items = try await queue()
        #expect(
            items.compactMap { $0["path"]?.string } == [
                order, single, "/v1/port-reversals/" + (reversal["id"]?.string ?? ""), approved,
                "/v1/numbers/\(theirs)/port",
            ]
        )
        #expect(items.map { $0["task"]?.string } == ["respond", "respond", "answer-reversal", nil, nil])
        #expect(items.map { $0["verdict"]?.string } == ["unchecked", "wrong-name", nil, nil, nil])
        #expect(items.map { $0["kind"]?.string } == ["order", "port", "reversal", "port", "port"])
        for item in items { try await api.must(.get, item["path"]?.string ?? "", as: owned.verizon) }
        #expect(try await queue("?view=attention").count == 3)
        #expect(try await queue("?side=gaining").map { $0["id"]?.string } == [theirs])
        #expect(try await queue("?view=closed").map { $0["id"]?.string } == [numbers[1]])
    }

    @Test("Only the losing carrier gets a verdict, and only the two carriers get the details")
    func privacy() async throws {
        _ = try await request(numbers[1], #"{"name": "Zed"}"#)
        let desk = try await api.makeKey(#""ocn": "9104", "role": "carrier", "scopes": ["listPorts"],"#, as: root).token
        for token in [owned.telnyx, root, desk] {
            let item = try #require(try await queue(as: token).first)
            #expect(item["name"] == "Zed" && item["verdict"] == nil && item["verdictDetail"] == nil)
        }
        let auditor = try await api.makeKey(#""role": "auditor","#, as: root).token
        #expect(try await queue(as: auditor).map { $0["name"] } == [.null])
        let third = try await owned.thirdCarrier()
        #expect(try await queue(as: third).isEmpty)
        #expect(try await api.ask(.get, "/v1/port-queue?ocn=9104", as: third).status == 403)
        #expect(try await api.ask(.get, "/v1/port-queue?side=losing", as: root).status == 422)
    }

    @Test("A program that answers each page before it reads the next misses nothing")
    func pages() async throws {
        for number in numbers { _ = try await request(number) }
        var (answered, cursor): ([String], String?) = ([], "")
        while let query = cursor {
            let page = try await api.must(.get, "/v1/port-queue?view=attention&limit=2" + query, as: owned.verizon)
            for item in page["items"]?.elements ?? [] {
                try await api.must(.post, (item["path"]?.string ?? "") + "/approve", as: owned.verizon)
                answered.append(item["id"]?.string ?? "")
            }
            cursor = page["next"]?.string.map { "&cursor=" + $0 }
        }
        #expect(answered == numbers)
        #expect(try await api.ask(.get, "/v1/port-queue?cursor=2", as: owned.verizon).status == 422)
    }
}
