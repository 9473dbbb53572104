import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryTestSupport
import Testing

@Suite("The policy in the console")
struct PolicyPageTests {
    @Test("The review lists only what was changed, and saving applies it")
    func reviewAndSave() async throws {
        let web = try await WebFixture()
        let form = [
            "version": "0", "porting.pinDays": "3", "was.porting.pinDays": "7", "porting.silence": "approves",
            "was.porting.silence": "approves",
        ]
        let review = try await web.post("/policy/review", as: .systemAdministrator, form)
        #expect(review.text.contains(#"name="porting.pinDays" value="3""#) && !review.text.contains("porting.silence"))
        #expect(web.core.registry.ports.policy.pinDays == 7)
        let fields = ["version": "0", "porting.pinDays": "3"]
        #expect(try await web.post("/policy", as: .carrier, fields).status == 403)
        #expect(try await web.post("/policy", as: .systemAdministrator, fields).status == 303)
        #expect(web.core.registry.ports.policy.pinDays == 3)
        let page = try await web.ask(.get, "/policy", as: .carrier).text
        #expect(
            page.contains("<strong>3 days</strong>") && page.contains("chain-ok") && !page.contains("Review changes")
        )
    }

    /// What a browser sends for the policy form if nothing is touched.
    private func untouched(_ page: String) throws -> [String: String] {
        var fields = try #require(PageForm.all(in: page, at: "").first { $0.action == "/policy/review" }).values
        for box in page.matches(of: /name="([^"]*)"\svalue="([^"]*)" checked/) { fields[String(box.1)] = String(box.2) }
        return fields
    }

    @Test("Every setting has a plain label, and an untouched form changes nothing")
    func plain() async throws {
        let web = try await WebFixture()
        let settings = ["porting.chosenPINs": "true", "logIn.passkeysFor": "auditor"]
        try #require(try await web.post("/policy", as: .systemAdministrator, settings).status == 303)
        let page = try await web.ask(.get, "/policy", as: .systemAdministrator).text
        for part in PolicySetting.all.map(\.label) + ["<h2>Porting</h2>", "form-switch", "No limit", "OCN manager"] {
            #expect(page.contains(part), "\(part)")
        }
        var fields = try untouched(page)
        #expect(try await web.post("/policy/review", as: .systemAdministrator, fields).location == "/policy")

        // A browser leaves out the checkboxes that are off.
        for name in settings.keys { fields[name] = nil }
        let review = try await web.post("/policy/review", as: .systemAdministrator, fields).text
        #expect(review.contains("<td>On</td>") && review.contains("<strong>None</strong>"), "\(review)")
        let form = try #require(PageForm.all(in: review, at: "").first { $0.action == "/policy" })
        #expect(try await web.post("/policy", as: .systemAdministrator, form.values).status == 303)
        let policy = web.core.registry.policies.report.policy
        #expect(!policy.porting.allowsChosenPINs && policy.sessions.passkeyRoles.isEmpty)
    }

    @Test("A form that was opened before another administrator's change doesn't undo that change")
    func twoAdministrators() async throws {
        let web = try await WebFixture()
        var fields = try untouched(try await web.ask(.get, "/policy", as: .systemAdministrator).text)
        let others = ["porting.pinDays": "3", "porting.chosenPINs": "true"]
        try #require(try await web.post("/policy", as: .systemAdministrator, others).status == 303)
        fields["porting.reversalDays"] = "11"
        let refused = try await web.post("/policy/review", as: .systemAdministrator, fields)
        #expect(refused.status == 412 && refused.text.contains("from “7 days” to “3 days”"))
        let review = try await web.post("/policy/review", as: .systemAdministrator, try untouched(refused.text)).text
        #expect(review.contains("11 days") && !others.keys.contains { review.contains($0) }, "\(review)")
    }

    @Test("An invalid value comes back in the form, with its rule")
    func invalid() async throws {
        let web = try await WebFixture()
        let reply = try await web.post("/policy/review", as: .systemAdministrator, ["porting.pinDays": "99"])
        #expect(reply.status == 422 && reply.text.contains(#"value="99""#), "\(reply.text)")
    }

    @Test("A shorter session lifetime also ends the sessions that are open")
    func sessions() async throws {
        let web = try await WebFixture()
        let settings = ["logIn.sessionHours": "1", "logIn.idleMinutes": "600"]
        #expect(try await web.post("/policy", as: .systemAdministrator, settings).status == 303)
        #expect(try await web.ask(.get, "/policy", as: .carrier).status == 200)
        web.core.clock.advance(seconds: 3_700)
        #expect(try await web.ask(.get, "/policy", as: .carrier).status == 303)
    }
}
