import Formats
import HTTPTypes
import Numbering
import Registry
import RegistryTestSupport
import Replication

extension Estate {
    func addNumbers() async throws {
        try await addFormerNumbers()
        for carrier in [victim, partner] { try await addEveryState(of: carrier) }
        try await aimAtLifeCycle()
        try await aimAtSubscriber()
        try await aimAtLists()
        try await aimInBulk()
    }

    func post(_ verb: String, _ number: String, _ body: Fields? = nil) -> Request {
        Request("POST /v1/numbers/{number}/" + verb, number, body: body)
    }

    /// Returns a new number in service. If it may be ported to the rival, it has no mark that a port takes along.
    @discardableResult
    func number(of carrier: Carrier, isBritish: Bool = false, mayLeave: Bool = false, _ more: Fields = [:]) async throws
        -> String
    {
        let number = freeNumber(of: carrier, isBritish: isBritish)
        var fields = privateFields(of: carrier)
        for (name, unused) in fields where more[name] != nil { marks.subtract(Mark.candidates(in: "\(unused)")) }
        if !mayLeave { fields["location"] = mark("location", of: carrier) }
        if !mayLeave, !isBritish { fields["location_zip"] = mark("10025", of: carrier) }
        try await manage(carrier, post("allocate", number, fields.merging(more) { $1 }))
        return number
    }

    func privateFields(of carrier: Carrier) -> Fields {
        var fields: Fields = ["tags": [mark("tag", of: carrier)]]
        for name in ["notes", "reference", "plan", "all_personal", "all_audited", "all_private"] {
            fields[name] = mark(name, of: carrier)
        }
        return fields
    }

    /// Returns a new number of the victim, after one more step.
    private func number(after verb: String, _ body: Fields? = nil) async throws -> String {
        let number = try await number(of: victim)
        try await administer(victim, post(verb, number, body))
        return number
    }

    func aimReads(at number: String) {
        add(.plain, Request("GET /v1/numbers/{number}", number))
        add(.plain, Request("GET /v1/numbers/{number}", number, query: ["version=1"]))
        add(.harmful, Request("GET /v1/numbers/{number}/history", number))
    }

    /// Numbers that are free again, so that only their history says whose they were.
    private func addFormerNumbers() async throws {
        let (start, pooled) = (now, "+19072000001")
        try await manage(victim, post("allocate", pooled, privateFields(of: victim)))
        let (expired, held) = (try await number(of: victim), try await number(of: victim))
        await wait(seconds: 60)
        for number in [pooled, expired, held] { try await manage(victim, post("release", number)) }
        try await administer(victim, post("lock", held, ["locks": ["legal_hold"]]))
        await wait(seconds: 49 * 86_400)
        try await manage(own, post("allocate", pooled))
        for number in [pooled, expired] {
            aimReads(at: number)
            add(.harmful, Request("GET /v1/numbers/{number}", number, query: ["asOf=\(start)"]), post("erase", number))
        }
        add(.plain, post("erase", held))
        add(.harmful, post("unlock", held, ["locks": ["legal_hold"]]))
        for route in ["GET /v1/numbers", "GET /v1/numbers/export"] {
            add(.harmful, Request(route, query: ["ocn=" + victim.ocn, "asOf=\(start)"]))
            add(.plain, Request(route, query: ["areaCode=212", "asOf=\(start)"]))
        }
    }

    private func addEveryState(of carrier: Carrier) async throws {
        var numbers = [try await number(of: carrier), try await number(of: carrier, isBritish: true)]
        for verbs in [["suspend"], ["intermediate"], ["release"], ["release", "quarantine"]] {
            // A caller name is private once the number is out of service.
            let number = try await number(of: carrier, verbs[0] == "release" ? ["cnam": mark("caller")] : [:])
            for verb in verbs {
                try await administer(carrier, post(verb, number, verb == "intermediate" ? ["alt_spid": own.ocn] : nil))
            }
            numbers.append(number)
        }
        let (reserved, administrative) = (freeNumber(of: carrier), freeNumber(of: carrier))
        try await manage(carrier, post("reserve", reserved))
        try await manage(carrier, post("administrative", administrative))
        try await manage(
            carrier,
            Request("PATCH /v1/numbers/{number}", administrative, body: privateFields(of: carrier))
        )
        numbers.append(administrative)
        add(.harmful, post("release", reserved))
        add(.plain, Request("POST /v1/numbers/lookup", body: ["numbers": numbers]))
        add(.plain, Request("POST /v1/routes", body: ["numbers": numbers]))
        guard carrier.ocn == victim.ocn else { return }
        for number in numbers { aimReads(at: number) }
        add(
            .harmful,
            Request("POST /v1/orders", body: ["operation": "release", "numbers": numbers, "ocn": carrier.ocn])
        )
    }

    private func aimAtLifeCycle() async throws {
        for isBritish in [false, true] {
            let number = try await number(of: victim, isBritish: isBritish)
            let changes: Fields = ["reachability": "sip:rival.example", "notes": "Mine", "tags": ["mine"]]
            add(.plain, post("resume", number))
            add(.harmful, Request("PATCH /v1/numbers/{number}", number, body: changes), post("release", number))
            add(.harmful, post("allocate", freeNumber(of: victim, isBritish: isBritish), ["ocn": victim.ocn]))
        }
        for verb in ["allocate", "reserve", "administrative"] {
            add(.plain, post(verb, freeNumber(of: victim), ["ocn": own.ocn]))
            add(.plain, post(verb, freeNumber(of: outsider), ["ocn": outsider.ocn]))
            add(.harmful, post(verb, freeNumber(of: victim), ["ocn": victim.ocn]))
        }
        add(.harmful, post("allocate", "+19072000002", ["ocn": victim.ocn]), post("quarantine", freeNumber(of: victim)))
        add(.harmful, post("suspend", try await number(of: victim)), post("resume", try await number(after: "suspend")))
        add(.harmful, post("intermediate", try await number(of: victim), ["alt_spid": own.ocn]))
        add(.harmful, post("reclaim", try await number(after: "release"), ["ocn": victim.ocn]))
        add(.plain, post("reclaim", try await number(after: "release"), ["ocn": own.ocn]))
        add(.harmful, post("quarantine", try await number(after: "release")))
        for lock in ["carrier_port", "registry_port", "legal_hold"] {
            let body: Fields = ["locks": [lock]]
            let locked = try await number(after: "lock", body)
            add(.plain, post("lock", locked, body))
            add(.harmful, post("lock", try await number(of: victim), body), post("unlock", locked, body))
        }
        let quarantined = freeNumber(of: victim)
        try await administer(victim, post("quarantine", quarantined))
        add(.harmful, post("release", quarantined))
    }

    private func aimAtSubscriber() async throws {
        let root = "/v1/numbers/{number}"
        let number = try await number(of: victim)
        try await manage(victim, post("contact", number, ["mail": mark("contact") + "@example.net"]))
        let code = cluster.companies[victim.node].outbox.entries.compactMap(\.event?.code).first ?? ""
        try await administer(victim, post("contact/verify", number, ["code": code]))
        try await manage(victim, post("pin", number))
        let update = Request("PATCH " + root, number, body: ["certificate": number, "cnam": "PUBLIC"])
        let fingerprint = try await administer(victim, update).json?["certificate"]?["fingerprint"]?.string ?? ""
        let file = fingerprint.filter { $0 != ":" }.lowercased() + ".pem"
        for part in ["lock", "cnam", "pin", "portability", "route"] {
            add(.plain, Request("GET \(root)/\(part)", number))
        }
        for field in ["notes", "location_zip", "tags"] {
            add(.harmful, Request("GET \(root)/{field}", number, field))
        }
        add(.barred, Request("GET \(root)/pin/status", number))
        add(
            .plain,
            Request("GET \(root)/certificates/{certificate}", number, file),
            Request("GET /rdap/number/{number}", number),
            Request("GET /rdap/domain/{name}", number.dropFirst().reversed().map { "\($0)." }.joined() + "e164.arpa"),
            Request("GET /api/2.2/lrn", query: ["tn=\(number.dropFirst())", "extended=true"]),
            Request("POST /v1/session", body: ["number": number, "password": "a wrong password"]),
            post("reset", number, [:]),
            post("contact/verify", number, ["code": code])
        )
        add(
            .harmful,
            Request("GET " + root, number, query: ["consistency=local"]),
            Request("GET \(root)/contact", number),
            Request("DELETE \(root)/pin", number),
            post("pin", number),
            Request("DELETE \(root)/contact/{kind}", number, "mail"),
            post("contact", try await self.number(of: victim), ["mail": "mine@rival.example"]),
            post("invite", try await self.number(of: victim))
        )
    }

    private func aimAtLists() async throws {
        let (theirs, guess) = ("ocn=" + victim.ocn, Self.rightGuess)
        try await number(of: victim, ["tags": [guess], "notes": guess, "reference": guess, "all_audited": guess])
        for route in ["GET /v1/numbers", "GET /v1/numbers/export"] {
            add(.harmful, Request(route, query: [theirs]))
            for query in ["all=true", "areaCode=44-20", "block=" + victim.block, "state=aging", "ocn=" + own.ocn] {
                add(.plain, Request(route, query: [query]))
            }
            for filter in ["q=", "tag=", "reference=", "custom=all_audited%3D"] {
                add(.guess, Request(route, query: [filter + guess]), Request(route, query: [filter + guess, theirs]))
            }
        }
        for filter in [["tag": guess], ["q": guess, "ocn": victim.ocn], ["tag": guess, "block": victim.block]] {
            add(.guess, Request("POST /v1/orders", body: ["operation": "suspend", "where": filter, "dryRun": true]))
        }
        for report in ["utilisation", "exhaust", "disconnected"] {
            add(.plain, Request("GET /v1/reports/" + report))
            add(.barred, Request("GET /v1/reports/" + report, query: [theirs]))
        }
        var stream = Request("GET /v1/changes", query: ["kind=number"])
        stream.headers[.accept] = "text/event-stream"
        add(.harmful, stream, Request("GET /v1/changes", query: ["limit=1000"]), Request("GET /v1/snapshots/latest"))
        add(
            .plain,
            Request("GET /v1/numbers"),
            Request("GET /v1/numbers/export", query: ["format=ndjson"]),
            Request("GET /v1/snapshots/latest", query: ["format=npac"]),
            Request("GET /v1/available", query: ["block=" + victim.block, theirs]),
            Request("GET /v1/routes/feed"),
            Request("GET /v1/legal-holds")
        )
    }

    private func aimInBulk() async throws {
        func order(_ operation: String, _ body: Fields) -> Request {
            Request("POST /v1/orders", body: body.merging(["operation": operation]) { $1 })
        }
        for carrier in [own, victim, partner, outsider] { try await number(of: carrier, ["tags": ["test"]]) }
        add(.harmful, order("release", ["where": ["tag": "test", "ocn": victim.ocn]]))
        add(.plain, order("release", ["where": ["tag": "test"]]))
        add(.plain, order("update", ["where": ["all": true], "fields": ["addTags": ["mine"]]]))
        add(.plain, order("update", ["where": ["block": partner.britishBlock], "fields": ["notes": "Mine"]]))
        add(.plain, order("reclaim", ["numbers": [try await number(after: "release")]]))
        for isJob in [false, true] {
            let range: Fields = ["first": try await number(of: victim), "count": 1]
            add(.plain, order("suspend", ["range": range, "job": isJob]))
            add(.harmful, order("lock", ["range": range, "job": isJob, "locks": ["registry_port"], "ocn": victim.ocn]))
            let search: Fields = ["block": victim.block, "count": 1]
            add(.harmful, order("allocate", ["matching": search, "job": isJob, "ocn": victim.ocn]))
        }
        let jobs = { Set(self.cluster.fixture.registers.store.registers.keys.map(\.text).filter { $0.hasPrefix("j") }) }
        for token in [managers[victim.ocn], cluster.companies[victim.node].token] {
            let range: Fields = ["first": try await number(of: victim), "count": 1]
            var job = order("update", ["range": range, "job": true, "fields": ["notes": mark("notes")]])
            job.idempotencyKey = mark("job")
            let known = jobs()
            try await prepare(job, at: victim.node, token: token)
            // An administrator names another's job by its key.
            let key = jobs().subtracting(known).first ?? "none"
            add(.barred, Request("GET /v1/orders/{id}", key), Request("DELETE /v1/orders/{id}", key))
        }
        add(.plain, Request("GET /v1/orders"))
        add(
            .harmful,
            Request("GET /v1/log", query: ["limit=1000"]),
            Request("GET /v1/log", query: ["ocn=" + victim.ocn])
        )

        let (start, path) = ("POST /v1/imports", "/v1/imports/{id}")
        var job = Request("POST /v1/numbers/import", csv: "number,notes\nnonsense,rejected\n")
        job.idempotencyKey = "victims-import"
        try await prepare(job, at: victim.node, token: managers[victim.ocn])
        for route in [
            "GET \(path)", "GET \(path)/rejected", "GET \(path)/absent", "POST \(path)/confirm", "DELETE \(path)",
        ] {
            add(.plain, Request(route, "victims-import"))
        }
        add(.plain, Request(start, query: ["kind=carriers", "dryRun=true"], csv: "ocn,company\n7777,New\n"))

        let (imports, migrates) = ("POST /v1/numbers/import", "POST /v1/numbers/take-over")
        let number = try await number(of: victim, ["notes": Self.rightGuess])
        add(
            .guess,
            Request(
                imports,
                query: ["dryRun=true"],
                csv: "number,ocn,notes\n\(number),\(victim.ocn),\(Self.rightGuess)\n"
            )
        )
        add(
            .harmful,
            Request(imports, csv: "number,ocn,tags\n\(number),\(victim.ocn),imported\n"),
            Request(imports, csv: "number,ocn\n\(freeNumber(of: victim)),\(victim.ocn)\n"),
            Request(migrates, csv: "number,status,ocn\n\(freeNumber(of: victim)),active,\(victim.ocn)\n"),
            Request(
                migrates,
                query: ["ported=true"],
                csv: "number,status,ocn\n\(freeNumber(of: victim)),active,\(own.ocn)\n"
            )
        )
        add(
            .plain,
            Request(imports, csv: "number,state\n\(number),aging\n"),
            Request(migrates, csv: "number,status,ocn\n\(number),active,\(own.ocn)\n")
        )
    }
}
