import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Testing

@Suite("What carriers are told about a merger")
struct MergerNewsTests {
    private let web: WebFixture
    private let verizon = "Verizon New York, Inc. (9104)"
    private let telnyx = "Telnyx LLC (073H)"

    init() async throws {
        web = try await WebFixture()
        var draft = AccountDraft()
        draft.name = "Manager"
        draft.role = .ocnManager
        draft.ocn = RegistryFixture.telnyx
        let mail = try #require(MailAddress("manager@telnyx.example"))
        let request = RegistryFixture.request("telnyx-manager", web.core.administrator)
        _ = try await web.core.registry.accounts.make(mail, draft, request)
    }

    private func merge(blocks: String = "") async throws {
        let fields = ["from": "9104", "to": "073H", "blocks": blocks]
        try #require(try await web.post("/mergers", as: .systemAdministrator, fields).status == 303)
        await web.core.registry.mergers.workOnce()
    }

    private var notices: [AddressedNotice] {
        get async {
            await web.core.registry.messages.notices(since: .epoch, seen: []).flatMap(\.notices)
                .filter { $0.event.name.hasPrefix("merger") }
        }
    }

    @Test("Both carriers get one notice and a record, and nobody else does")
    func whole() async throws {
        try await merge()
        let moved = "1 number, 1 customer and 1 customer login"
        let event = NotificationEvent.mergerCompleted(source: verizon, target: telnyx, moved: moved)
        #expect(await notices.map(\.event) == [event, event])
        let sentence = "The merger of \(verizon) into \(telnyx) is complete."
        for page in ["/home", "/activity", "/ocns/9104"] {
            let text = try await web.ask(.get, page, as: .ocnManager).text
            #expect(text.contains(sentence) && text.contains(moved), "\(page)")
        }
        let mergers = web.core.registry.mergers
        #expect(
            await mergers.summaries(of: RegistryFixture.telnyx, caller: web.core.telnyxCaller).count
                == 1
        )
        let later = web.core.clock.now.adding(days: 1)
        #expect(
            await mergers.summaries(
                of: RegistryFixture.telnyx,
                caller: web.core.telnyxCaller,
                startedAfter: later
            )
            .isEmpty
        )
        for visitor in [WebFixture.Visitor.nobody, .subscriber, .customer, .carrier] {
            #expect(try await !web.ask(.get, "/ocns/073H", as: visitor).text.contains("The merger of"), "\(visitor)")
        }
    }

    @Test("A partial merger says so, and one that moves nothing is not announced")
    func partial() async throws {
        try await merge(blocks: "1212220")
        try await merge(blocks: "1212220")
        #expect(await notices.count == 2)
        let text = try await web.ask(.get, "/home", as: .carrier).text
        #expect(text.ranges(of: "The merger of part of \(verizon)").count == 1)
    }
}
