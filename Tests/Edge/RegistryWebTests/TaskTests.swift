import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import RegistryWeb
import Testing

@Suite("What people do with the console")
struct TaskTests {
    @Test("A carrier allocates a number, edits it, and sees both changes in its history")
    func carrier() async throws {
        let web = try await WebFixture()
        let path = "/numbers/+12122200555"
        #expect(try await web.ask(.get, path, as: .carrier).text.contains("Allocate this number"))
        let taken = try await web.post(path + "/allocate", as: .carrier, ["cnam": "ACME", "type": "voip"])
        #expect(taken.status == 303 && taken.location == path)
        #expect(taken.cookies.contains { $0.contains("agreed%20by") })
        let saved = try await web.post(path + "/update", as: .carrier, ["cnam": "ACME & SONS", "version": "1"])
        #expect(saved.status == 303, "\(saved.text)")
        let page = try await web.ask(.get, path, as: .carrier)
        #expect(page.text.contains("ACME &amp; SONS") && page.text.contains("<del>ACME</del>"))
        #expect(page.text.contains("Chain verified"))
        #expect(try await web.ask(.get, "/numbers", as: .carrier).text.contains("+12122200555"))
        let csv = try await web.ask(.get, "/numbers.csv", as: .carrier)
        #expect(csv.headers[.contentDisposition]?.contains("attachment") == true)
        #expect(csv.text.split(separator: "\n").contains { $0.contains("+12122200555,ACME & SONS,9104") })
    }

    @Test("A removed node doesn't count among those that decide")
    func removedNode() async throws {
        let web = try await WebFixture()
        web.core.registers.hearPeer(with: .removed)
        let taken = try await web.post("/numbers/+12122200555/allocate", as: .carrier)
        #expect(taken.notice.contains("agreed by 1 of 1 nodes"), "\(taken.notice)")
    }

    @Test("A user who loses the race is told who won, and is offered similar numbers")
    func tooLate() async throws {
        let web = try await WebFixture()
        let number = RegistryFixture.number("+12122200777")
        let request = RegistryFixture.request("race", core(web).telnyxCaller)
        _ = try await core(web).registry.numbers.allocate(number, to: nil, changes: .none, request)
        let reply = try await web.post("/numbers/\(number)/allocate", as: .carrier)
        #expect(reply.status == 409)
        #expect(reply.text.contains("Taken by Telnyx LLC (073H)"))
        #expect(reply.text.contains("/find?like=%2B12122200777"))
    }

    private func core(_ web: WebFixture) -> RegistryFixture { web.core }

    @Test("A form submitted twice counts once, and a form for another version is rejected")
    func repeated() async throws {
        let web = try await WebFixture()
        let path = "/numbers/\(WebFixture.number)"
        let page = try await web.ask(.get, path, as: .carrier).text
        let version = String(try #require(page.firstMatch(of: /name="version" value="([0-9]+)"/)).1)
        let fields = ["request": "form-1", "version": version]
        #expect(try await web.post(path + "/suspend", as: .carrier, fields).status == 303)
        #expect(try await web.post(path + "/suspend", as: .carrier, fields).status == 303)
        let late = try await web.post(path + "/update", as: .carrier, ["cnam": "LATE", "version": version])
        #expect(late.status == 412)
        #expect(late.text.contains("This record changed after you opened it"))
        // What was typed is still there.
        #expect(late.text.contains("value=\"LATE\""))
    }

    @Test("A rejected value shows its error next to the field, with what was typed")
    func fieldErrors() async throws {
        let web = try await WebFixture()
        let path = "/numbers/\(WebFixture.number)/update"
        let reply = try await web.post(path, as: .carrier, ["location_zip": "not a code", "cnam": "KEPT"])
        #expect(reply.status == 422)
        #expect(reply.text.contains("value=\"not a code\"") && reply.text.contains("value=\"KEPT\""))
        #expect(reply.text.contains("is-invalid") && reply.text.contains("ZIP code must"))
        #expect(reply.text.contains("Nothing was changed"))
    }

    @Test("A subscriber sees their own number with a lock, and other numbers as the public does")
    func subscriber() async throws {
        let web = try await WebFixture()
        let path = "/numbers/\(WebFixture.number)"
        #expect(try await web.ask(.get, "/my-number", as: .subscriber).location == path)
        #expect(try await web.post(path + "/lock", as: .subscriber).status == 303)
        let page = try await web.ask(.get, path, as: .subscriber)
        #expect(page.text.contains("Port lock set by the subscriber") && page.text.contains("Turn off port lock"))
        #expect(!page.text.contains("Your notes"))
        let reply = try await web.post("/numbers/+12122200888/allocate", as: .subscriber)
        #expect(reply.status == 403)
    }

    @Test("Forgotten password: a code, a new password, and the old sessions are over")
    func forgotten() async throws {
        let web = try await WebFixture()
        // Codes are limited to one per minute.
        web.core.clock.advance(seconds: 120)
        let asked = try await web.post("/forgot", ["name": "carrier@test.example"], from: "/forgot")
        #expect(asked.location?.hasPrefix("/register?reset=1&name=carrier") == true)
        let entry = try #require(web.core.outbox.entries.first)
        guard case .passwordReset(let code, _) = entry.event else {
            Issue.record("no code was sent")
            return
        }
        let fields = [
            "name": "carrier@test.example", "code": code, "password": "quite other words", "again": "other",
        ]
        #expect(try await web.post("/register", fields, from: "/register").status == 422)
        let right = fields.merging(["again": "quite other words"]) { $1 }
        let set = try await web.post("/register", right, from: "/register")
        #expect(set.location?.hasPrefix("/login") == true, "\(set.text)")
        #expect(try await web.ask(.get, "/numbers", as: .carrier).status == 303)
    }

    @Test("A visitor without a number gets one with a code, a password, and a login; a wrong code gets nothing")
    func subscribe() async throws {
        let web = try await WebFixture()
        let path = "/numbers/+12122200321"
        #expect(try await web.ask(.get, path).text.contains("Get this number"))
        let asked = try await web.post(path + "/subscribe", ["mail": "ann@home.example"])
        #expect(asked.status == 200, "\(asked.text)")
        guard case .accessCode(let code, _)? = web.core.outbox.entries.first?.event else {
            Issue.record("no code was sent")
            return
        }
        var fields = ["mail": "ann@home.example", "code": "0000-0000", "password": "plain words here"]
        fields["again"] = fields["password"]
        let wrong = try await web.post(path + "/subscribe", fields)
        #expect(wrong.status == 403 && wrong.text.contains("That code is not valid"))
        let mistyped = fields.merging(["code": code, "again": "other words here"]) { $1 }
        #expect(try await web.post(path + "/subscribe", mistyped).text.contains(#"value="\#(code)""#))
        // Another address's code opens nothing.
        let other = fields.merging(["mail": "bob@home.example", "code": code]) { $1 }
        #expect(try await web.post(path + "/subscribe", other).status == 403)
        #expect(try await web.ask(.get, path).text.contains("state-available"))
        let taken = try await web.post(path + "/subscribe", fields.merging(["code": code]) { $1 })
        #expect(taken.status == 303, "\(taken.text)")
        let cookie = try #require(taken.cookies.first { $0.hasPrefix("e164_session=e164s_") })
        let header = HTTPFields([HTTPField(name: .cookie, value: String(cookie.prefix { $0 != ";" }))])
        let page = try await web.ask(.get, path, headers: header)
        #expect(page.text.contains("Turn on port lock"))
        // The code is used up.
        let again = try await web.post("/numbers/+12122200322/subscribe", fields.merging(["code": code]) { $1 })
        #expect(again.status == 403)
    }

    @Test("An API key's token is shown once, and in no list")
    func keys() async throws {
        let web = try await WebFixture()
        let made = try await web.post("/keys", as: .carrier, ["name": "billing", "scope": "showNumber"])
        #expect(made.status == 200, "\(made.text)")
        let token = String(try #require(made.text.firstMatch(of: /e164_[a-z0-9]+_[a-z0-9]+/)).0)
        let list = try await web.ask(.get, "/keys", as: .carrier)
        #expect(list.text.contains("billing") && !list.text.contains(token))
        let id = String(token.split(separator: "_")[1])
        #expect(try await web.post("/keys/\(id)/revoke", as: .carrier).status == 303)
        #expect(try await web.ask(.get, "/keys", as: .carrier).text.contains("revoked"))
    }

    @Test("A manager invites a colleague, who sets a password with the code")
    func people() async throws {
        let web = try await WebFixture()
        let fields = ["mail": "new@test.example", "name": "New", "role": "carrier"]
        let invited = try await web.post("/people", as: .ocnManager, fields)
        #expect(invited.status == 200, "\(invited.text)")
        let code = String(try #require(invited.text.firstMatch(of: /[0-9A-Z]{4}-[0-9A-Z]{4}/)).0)
        let set = try await web.post(
            "/register",
            ["name": "new@test.example", "code": code, "password": "my own words", "again": "my own words"],
            from: "/register"
        )
        #expect(set.status == 303)
        #expect(try await web.post("/people/new%40test.example/disable", as: .ocnManager).status == 303)
        #expect(try await web.ask(.get, "/people", as: .ocnManager).text.contains("disabled"))
    }

    @Test("Orders and imports say what would happen before it does")
    func bulk() async throws {
        let web = try await WebFixture()
        let order = ["areaCode": "212", "startsWith": "2200901", "count": "1", "run": "dry"]
        let trial = try await web.post("/find", as: .carrier, order)
        #expect(trial.text.contains("Preview of changes") && trial.text.contains(">1</span><span>will change<"))
        #expect(try await web.ask(.get, "/numbers/+12122200901").text.contains("state-available"))
        let previewed = try #require(PageForm.all(in: trial.text, at: "").first { $0.action == "/find" }).values
        #expect(try await web.post("/find", as: .carrier, previewed).text.contains("1 number is yours"))
        let real = try await web.post("/find", as: .carrier, ["number": "+12122200123"])
        #expect(real.text.contains("Taken by Verizon New York, Inc. (9104)"))
        #expect(try await web.ask(.get, "/numbers/+12122200901").text.contains("state-assigned"))
        let table = "number,cnam\n+12122200902,ONE\n+12122200901,TWO\nnonsense,THREE\n"
        let dry = try await web.post("/import", as: .carrier, ["csv": table, "run": "dry"])
        #expect(dry.text.contains("1 new, 1 changed, 1 rejected") && dry.text.contains("nonsense,THREE"))
        #expect(try await web.ask(.get, "/numbers/+12122200902").text.contains("state-available"))
        let done = try await web.post("/import", as: .carrier, ["csv": table, "run": "real"])
        #expect(done.status == 200 && done.text.contains("changed"))
        #expect(try await web.ask(.get, "/numbers/+12122200901", as: .carrier).text.contains("TWO"))
        // What was rejected can be saved with the reasons, corrected, and imported again as it is.
        #expect(done.text.contains("Download rejected rows"))
        let rejected = try await web.ask(.get, done.importPath + "/rejected", as: .carrier).text
        let corrected = rejected.replacing("nonsense,", with: "+12122200903,")
        let again = try await web.post("/import", as: .carrier, ["csv": corrected, "run": "real"])
        #expect(!again.text.contains("id=\"reasons\""), "\(again.text)")
        #expect(try await web.ask(.get, "/numbers/+12122200903", as: .carrier).text.contains("THREE"))
    }

    @Test("An inventory gets a dry run, is migrated, and is counted, and the history names its source")
    func migrate() async throws {
        let web = try await WebFixture()
        let table = "number,status,ported from\n+12122200911,active,073H\n+12122200912,spare,\n+12122200913,asleep,\n"
        var form = ["csv": table, "ocn": "9104", "name": "the old system", "kind": "migration", "run": "dry"]
        let dry = try await web.post("/import", as: .systemAdministrator, form)
        #expect(dry.text.contains("would change") && dry.text.contains("asleep"), "\(dry.text)")
        #expect(try await web.ask(.get, "/numbers/+12122200911").text.contains("state-available"))
        form["run"] = "real"
        let real = try await web.post("/import", as: .systemAdministrator, form)
        #expect(real.text.contains("id=\"balance\"") && !real.text.contains("class=\"uneven\""), "\(real.text)")
        let history = try await web.ask(.get, "/numbers/+12122200911/history", as: .systemAdministrator)
        #expect(history.text.contains("Migrated from another system") && history.text.contains("from the old system"))
        #expect(try await web.post("/import", as: .carrier, form).status == 403)
    }

    @Test("The grid shows the states of a block's thousand numbers and allocates the selected ones")
    func grid() async throws {
        let web = try await WebFixture()
        let page = try await web.ask(.get, "/blocks/1212220-0", as: .carrier)
        #expect(page.text.matches(of: /class="cell state-/).count == 1_000)
        #expect(page.text.matches(of: /class="cell state-assigned/).count == 1)
        let taken = try await web.post("/blocks/1212220-0/take", as: .carrier, ["number": "+12122200042"])
        #expect(taken.text.contains("1 number is yours."), "\(taken.text)")
        #expect(try await web.ask(.get, "/blocks/1212220-0").text.matches(of: /state-assigned/).count == 3)
        // A user who cannot allocate here sees no checkboxes.
        #expect(!(try await web.ask(.get, "/blocks/1212220-0").text.contains("type=\"checkbox\"")))
    }

    @Test("The grid offers only what the numbering plan allows: the fictional hundred of 555, or nothing")
    func barred() async throws {
        let demo = try await WebFixture(policy: NumberingPolicy(allowsFictionalNumbers: true))
        let grid = try await demo.ask(.get, "/blocks/1212555-0", as: .carrier)
        #expect(grid.text.matches(of: /type="checkbox" name="number"/).count == 100)
        #expect(grid.text.contains("value=\"+12125550100\"") && grid.text.contains("value=\"+12125550199\""))
        #expect(grid.text.matches(of: /class="cell barred"/).count == 900)
        #expect(grid.text.contains("available</span> 100") && grid.text.contains("not assignable</span> 900"))
        #expect(
            !(try await demo.ask(.get, "/blocks/1212555-1", as: .carrier)).text.contains(
                "type=\"checkbox\" name=\"number\""
            )
        )
        // A held number shows its state, whatever the numbering plan says about the others.
        let request = RegistryFixture.request("555", demo.core.verizonCaller)
        let number = RegistryFixture.number("+12125550142")
        _ = try await demo.core.registry.numbers.allocate(number, to: nil, changes: .none, request)
        let after = try await demo.ask(.get, "/blocks/1212555-0", as: .carrier)
        #expect(after.text.contains("available</span> 99") && after.text.contains("assigned</span> 1"))
        let strict = try await WebFixture()
        let closed = try await strict.ask(.get, "/blocks/1212555-0", as: .carrier)
        #expect(closed.text.matches(of: /class="cell barred"/).count == 1_000)
        // Where all numbers are allowed, none is barred. In a closed area code, all are.
        #expect(!(try await strict.ask(.get, "/blocks/1212220-0", as: .carrier)).text.contains("barred"))
        let area = try await strict.ask(.get, "/blocks/1226220-0", as: .carrier)
        #expect(area.text.matches(of: /class="cell barred"/).count == 1_000)
    }

    @Test("A list of numbers pages forward, and back over the same pages")
    func paging() async throws {
        let web = try await WebFixture()
        let first = RegistryFixture.number("+12122201000")
        let order = JobSpec(operation: .allocate, selection: .range(first: first, count: 230))
        _ = try await web.core.registry.jobs.place(order, RegistryFixture.request("many", web.core.verizonCaller))
        func numbers(_ reply: WebFixture.Reply) -> [String] {
            reply.text.matches(of: /href="\/numbers\/(\+1[0-9]{10})">/).map { String($0.1) }
        }
        func link(_ relation: String, _ reply: WebFixture.Reply) throws -> String? {
            let found = reply.text.firstMatch(
                of: try Regex("href=\"([^\"]+)\" rel=\"\(relation)\"", as: (Substring, Substring).self)
            )
            return found.map { String($0.1).replacing("&amp;", with: "&") }
        }
        var pages = [try await web.ask(.get, "/numbers?areaCode=212", as: .carrier)]
        while let next = try link("next", pages[pages.count - 1]) {
            pages.append(try await web.ask(.get, next, as: .carrier))
        }
        #expect(pages.map { numbers($0).count } == [50, 50, 50, 50, 31])
        for index in pages.indices.dropFirst().reversed() {
            let back = try #require(try link("prev", pages[index]))
            let page = try await web.ask(.get, back, as: .carrier)
            #expect(numbers(page) == numbers(pages[index - 1]), "page \(index)")
        }
        #expect(try link("prev", pages[0]) == nil)
        // A value inserted into the URL cannot make the links lead anywhere else.
        let cursor = try #require(try link("next", pages[0])?.firstMatch(of: /cursor=([0-9]+)/)).1
        let path = "/numbers?cursor=\(cursor)&back="
        for text in ["%3Cscript%3E", "~", "a%2Cb%2C%2C", String(repeating: "1%2C", count: 2_000)] {
            let page = try await web.ask(.get, path + text, as: .carrier)
            #expect(page.status == 200 && numbers(page).count == 50)
            #expect(try link("prev", page).map { $0.hasPrefix("/numbers") } ?? true)
        }
    }
}
