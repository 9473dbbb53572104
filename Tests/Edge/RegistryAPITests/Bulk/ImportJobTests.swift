import Compression
import Formats
import HTTPTypes
import Numbering
import Paxos
import Registry
import RegistryContract
import RegistryHTTP
import RegistryTestSupport
import Testing

/// Imports as jobs, whose files are cut into parts of three rows.
struct ImportJobTests {
    private let api: APIFixture
    private let jobs: ImportJobs
    private var core: RegistryFixture { api.core }

    init() async throws {
        let core = try await RegistryFixture()
        var limits = ImportJobs.Limits()
        (limits.partSize, limits.fileSize, limits.rows, limits.retryTimeout) = (3, 1 << 20, 2_000, .zero)
        jobs = ImportJobs(limits: limits)
        api = APIFixture(core, registry: core.registry, streams: StreamSettings(), imports: jobs)
    }

    private func ended(_ started: Reply, as token: String? = nil, at node: APIFixture? = nil) async throws -> Reply {
        try #require(started.status == 202, "\(started.text)")
        var job = started
        repeat {
            job = try await (node ?? api).must(.get, path(job) + "?wait=60", as: token ?? core.verizonToken)
        } while ["waiting", "reading", "working"].contains(job["state"]?.string)
        return job
    }

    private func run(
        _ csv: String,
        _ query: String = "kind=numbers",
        as token: String? = nil,
        at node: APIFixture? = nil
    ) async throws -> Reply {
        let started = try await (node ?? api).ask(
            .post,
            "/v1/imports?" + query,
            as: token ?? core.verizonToken,
            csv,
            headers: [.contentType: "text/csv"]
        )
        return try await ended(started, as: token, at: node)
    }

    private func path(_ job: Reply) -> String { "/v1/imports/" + (job["id"]?.string ?? "") }

    private func counts(_ job: Reply, _ names: String...) -> [Int?] { names.map { job["report"]?[$0]?.integer } }

    private func number(_ digits: String) async throws -> Reply {
        try await api.must(.get, "/v1/numbers/+1212220" + digits, as: core.verizonToken)
    }

    @Test("A preview writes nothing, is confirmed without its file, and the job then has the same report")
    func preview() async throws {
        let csv =
            "number,customer_name,customer_reference\n2122200900-0906,Acme,1\nnonsense,Acme,1\n2122200907,Bolt,2\n"
        let preview = try await run(csv, "kind=numbers&addCustomers=true&dryRun=true&name=march.csv")
        #expect(counts(preview, "rows", "changed", "rejected") == [9, 8, 1] && jobs.fileCount == 1)
        #expect(try await number("0900")["state"] == "available")
        #expect(try await api.items("/v1/orders").isEmpty)
        let job = try await ended(api.ask(.post, path(preview) + "/confirm", as: core.verizonToken))
        for name in ["rows", "changed", "problems", "totals", "newCustomers"] {
            #expect(job["report"]?[name] == preview["report"]?[name], "\(name)")
        }
        #expect(job["report"]?["totals"]?["newCustomers"] == 2 && job["isDryRun"] == false && jobs.fileCount == 0)
        #expect(try await number("0906")["state"] == "assigned")
        #expect(try await api.ask(.post, path(preview) + "/confirm", as: core.verizonToken)["changed"] == 8)
        #expect(
            try await api.items("/v1/orders").map { [$0["name"], $0["state"], $0["done"]] } == [
                ["march.csv", "done", 8]
            ]
        )
    }

    @Test("Rows are compared across parts, and rejected rows come back without their secrets")
    func comparison() async throws {
        let others = (10..<16).map { "21222009\($0),Active,x\n" }.joined()
        let csv =
            "number,Status,SIP Password\n2122200901,Disconnected,x\n2122200902,Active,hunter2\n" + others
            + "2122200901,Active,x\n2122200902,Suspended,hunter2\n"
        let job = try await run(csv)
        #expect(counts(job, "changed", "noHolder", "rejected") == [7, 1, 2])
        let rejected = try await api.must(.get, path(job) + "/rejected", as: core.verizonToken).text
        #expect(
            rejected.hasPrefix("number,status,sip password,reason\n2122200902,Active,,\"Line 11 has the same number")
        )
        #expect(!rejected.contains("hunter2") && !job.text.contains("hunter2"))
    }

    @Test("A secret's heading needs no spaces")
    func joinedHeadings() async throws {
        let job = try await run(
            "number,SipPassword,AccountPIN,PasswordHash,Secretary\nnonsense1,hunter2,hunter2,hunter2,Ann\n"
        )
        let rejected = try await api.must(.get, path(job) + "/rejected", as: core.verizonToken).text
        #expect(rejected.contains("\nnonsense1,,,,Ann,"), "\(rejected)")
    }

    @Test(
        "The last row can stop a file, and nothing is written",
        arguments: [
            ("number,Live\n" + (10..<20).map { "21222009\($0),Yes\n" }.joined() + "2122200920,No\n", "field"),
            ("number\n2122200910\n212221XXXX\n", "body-too-large"),
        ]
    )
    func refusal(csv: String, code: String) async throws {
        let job = try await run(csv)
        #expect(job["state"] == "failed" && job["problem"]?["code"]?.string == code, "\(job.text)")
        #expect(try await number("0910")["state"] == "available" && jobs.fileCount == 0)
    }

    @Test("A file that is too large, cut off or in another encoding is refused")
    func unreadable() async throws {
        let headers: HTTPFields = [.authorization: "Bearer " + core.verizonToken, .contentType: "text/csv"]
        let send = { (bytes: [UInt8]) in
            try await api.ask(.post, "/v1/imports?kind=numbers", bytes: bytes, headers: headers)
        }
        #expect(try await send(Array(repeating: 0x31, count: 1 << 20 + 1)).status == 413)
        let text = Array("number,notes\n2122200910,a\n2122200911,".utf8)
        let zip = ZipWriter()
        zip.begin("numbers.csv")
        zip.write(text)
        #expect(try await ended(send(Array(zip.finish().dropLast(30))))["state"] == "failed")
        #expect(try await ended(send(text + [0xA3]))["problem"]?["remedy"] == "encoding")
        #expect(try await number("0910")["state"] == "available")
    }

    @Test("Only the carrier sees its import, and another node knows the counts but not the rows")
    func privacy() async throws {
        let job = try await run("number\n2122200900\nsecret text\n")
        for tail in ["", "/rejected", "/absent"] {
            #expect(try await api.ask(.get, path(job) + tail, as: core.telnyxToken).status == 404)
        }
        let other = APIFixture(core, registry: core.registry, streams: StreamSettings())
        let seen = try await other.must(.get, path(job), as: core.verizonToken)
        #expect(seen["changed"] == 1 && seen["rejected"] == 1 && seen["report"] == nil)
        #expect(try await other.ask(.get, path(job) + "/rejected", as: core.verizonToken).status == 404)
        #expect(
            try await api.ask(
                .post,
                "/v1/imports?kind=carriers",
                as: core.verizonToken,
                "ocn",
                headers: [.contentType: "text/csv"]
            ).status == 403
        )
    }

    @Test("An erasure deletes the carrier's lists and previews, and so does time", arguments: [true, false])
    func erasure(isErased: Bool) async throws {
        let job = try await run("number,cnam\n2122200900,JANE DOE\nnonsense,JANE DOE\n")
        let preview = try await run("number,cnam\n2122200901,JANE DOE\n", "kind=numbers&dryRun=true")
        let rival = try await run("number\nnonsense\n", as: core.telnyxToken)
        try await api.must(.post, "/v1/numbers/+12122200900/release", as: core.verizonToken)
        #expect(try await api.must(.get, path(job) + "/rejected", as: core.verizonToken).text.contains("JANE"))
        if isErased {
            let members = #""ocn": "9104", "role": "carrier", "scopes": ["eraseData"],"#
            let eraser = try await api.makeKey(members, as: core.administratorToken).token
            try await api.must(.post, "/v1/numbers/+12122200900/erase", as: eraser)
            #expect(try await api.ask(.get, path(rival) + "/rejected", as: core.telnyxToken).status == 200)
        } else {
            jobs.tidy(at: core.registry.records.now.adding(days: 2))
        }
        #expect(try await api.ask(.get, path(job) + "/rejected", as: core.verizonToken).status == 404)
        #expect(try await api.ask(.post, path(preview) + "/confirm", as: core.verizonToken).status == 404)
        #expect(jobs.fileCount == 0)
    }

    @Test("A confirmed preview overwrites no number, customer or mapping that has changed since")
    func outdatedPreview() async throws {
        let (header, query) = (
            "number,cnam,customer_name,customer_reference,status\n", "kind=numbers&addCustomers=true"
        )
        _ = try await run(header + "2122200900,OLD,Acme,1,active\n2122200901,OLD,Bolt,2,active\n", query)
        let rows = "2122200900,MINE,Acme,1,W\n2122200901,OLD,Bolt,2,W\n2122200902,MINE,Cole,3,W\n"
        let preview = try await run(header + rows, query + "&statuses=W%3Dassigned&dryRun=true")
        core.clock.advance(seconds: 1)
        let later = header + "2122200900,THEIRS,Acme,1,V\n2122200901,OLD,Zenith,2,V\n"
        _ = try await run(later, query + "&statuses=V%3Dassigned")
        let job = try await ended(try await api.ask(.post, path(preview) + "/confirm", as: core.verizonToken))
        let fields = job["report"]?["problems"]?.elements?.map { $0["field"] }
        #expect(counts(job, "changed", "rejected") == [1, 2] && fields == ["number", "customer"], "\(job.text)")
        #expect(try await number("0900")["cnam"] == "THEIRS" && job["report"]?["changedCustomers"] == nil)
        #expect(counts(try await run(later + "2122200902,MINE,Cole,3,W\n", query), "unchanged") == [3])
    }

    @Test("A job's ID takes no other file, and a list that was not made is not taken for an empty one")
    func reusedID() async throws {
        let headers: HTTPFields = [.contentType: "text/csv", .known("Idempotency-Key"): "march"]
        func post(_ path: String, _ digits: String) async throws -> Reply {
            try await api.ask(.post, path, as: core.verizonToken, "number\n212220\(digits)\n", headers: headers)
        }
        #expect(try await post("/v1/numbers/import", "0900").status == 200)
        #expect(try await api.ask(.get, "/v1/imports/march/absent", as: core.verizonToken).status == 404)
        for query in ["", "&dryRun=true"] {
            let refused = try await post("/v1/imports?kind=numbers" + query, "0901")
            #expect(refused["code"]?.string == ProblemCode.requestIDReused.rawValue)
        }
        #expect(try await ended(try await post("/v1/imports?kind=numbers", "0900"))["state"] == "done")
    }

    @Test("A node that skips an erasure's version deletes the lists from before it, and no later ones")
    func skippedErasure() async throws {
        let (number, csv) = ("/v1/numbers/+12122200900", "number,cnam\n2122200900,JANE DOE\nnonsense,JANE DOE\n")
        let earlier = try await run(csv)
        try await api.must(.post, number + "/release", as: core.verizonToken)
        let other = APIFixture(core, registry: await core.peer(NodeID(2)).registry, streams: StreamSettings())
        core.clock.advance(seconds: 1)
        core.registers.fallBehind()
        try await other.must(.post, number + "/erase", as: core.administratorToken)
        try await other.must(.post, number + "/quarantine", as: core.administratorToken)
        core.registers.catchUp()
        #expect(try await api.ask(.get, path(earlier) + "/rejected", as: core.verizonToken).status == 404)
        core.clock.advance(seconds: 1)
        let later = try await run(csv)
        try await api.must(.post, number + "/release", as: core.administratorToken)
        #expect(try await api.ask(.get, path(later) + "/rejected", as: core.verizonToken).status == 200)
    }

    @Test("A mapping is kept for the carrier's files with the same headings, until it is changed or forgotten")
    func keptMapping() async throws {
        let header = "Line,Usage,Remark\n"
        _ = try await run(
            header + "2122200900,W,a\n",
            "kind=numbers&columns=Line%3Dnumber,Usage%3Dstate,Remark%3Dnotes&statuses=W%3Dassigned"
        )
        let next = try await run(
            "Report of April\n" + header.uppercased() + "2122200901,W,b\n2122200902,S,c\n",
            "kind=numbers&statuses=S%3Dsuspended"
        )
        #expect(counts(next, "changed", "rejected") == [2, 0], "\(next.text)")
        #expect(try await number("0901")["notes"] == "b")
        #expect(counts(try await run(header + "2122200903,S,d\n"), "changed") == [1])
        #expect(try await run(header + "2122200904,W,e\n", as: core.telnyxToken)["state"] == "failed")
        #expect(try await run("Line,Usage,Other\n2122200904,W,e\n")["state"] == "failed")
        #expect(try await run(header + "2122200904,W,e\n", "kind=numbers&forgetMapping=true")["state"] == "failed")
    }

    @Test("A node that lags finds the rows that differ from what the majority has")
    func lagging() async throws {
        let csv = "number,cnam\n2122201000-2199,FIRST\n"
        let first = APIFixture(core, registry: core.registry, streams: StreamSettings())
        #expect(counts(try await run(csv, at: first), "changed") == [1_200])
        let behind = await api.lagging()
        try await api.must(.patch, "/v1/numbers/+12122201500", as: core.verizonToken, #"{"cnam": "EDITED"}"#)
        #expect(counts(try await run(csv, at: behind), "changed", "unchanged") == [1, 1_199])
        #expect(try await number("1500")["cnam"] == "FIRST")
    }

    @Test(
        "Carriers and area codes are added once, and changed only if they are to be replaced",
        arguments: [
            ("carriers", "ocn,company\n777A,One\n777A,One\n777B,Two\n777A,Other\n", "ocn,company\n777A,Renamed\n"),
            ("area-codes", "npa,place\n315,One\n315,One\n316,Two\n315,Other\n", "npa,place\n315,Renamed\n"),
        ]
    )
    func references(kind: String, first: String, second: String) async throws {
        let send = { (csv: String, query: String) in
            try await run(csv, "kind=" + kind + query, as: core.administratorToken)
        }
        #expect(counts(try await send(first, ""), "changed", "unchanged", "rejected") == [2, 1, 1])
        #expect(counts(try await send(first, ""), "changed", "unchanged", "rejected") == [0, 3, 1])
        #expect(try await send(second, "").text.contains(#""code":"exists""#))
        #expect(try await send(second, "&replace=true&dryRun=true").text.contains(#""old":"One","new":"Renamed""#))
        #expect(counts(try await send(second, "&replace=true"), "changed") == [1])
        #expect(counts(try await send(second, ""), "unchanged") == [1])
    }

    @Test("A list of blocks names its new carriers, and no row of a contested code counts")
    func blocks() async throws {
        let csv =
            "npa,nxx,x,ocn,company\n212,736,,777A,One\n212,737,1,777A,One\n212,737,2,777A,One\n212,737,1,9104,\n212,736,,9104,\n999,200,1,777B,Two\n"
        let job = try await run(csv, "kind=blocks&unknownOCNs=add", as: core.administratorToken)
        let codes = job["report"]?["problems"]?.elements?.map { $0["code"] }
        #expect(
            codes == ["contested", "duplicate-row", "contested", "rule"] && job.text.contains("not open: 999"),
            "\(job.text)"
        )
        #expect(try await api.must(.get, "/v1/ocns/777A", as: core.administratorToken)["company"] == "One")
        #expect(try await api.ask(.get, "/v1/ocns/777B", as: core.administratorToken).status == 404)
    }

    @Test("An active row waits for its carrier's approved port, and leaves an intermediate number alone")
    func activeRows() async throws {
        _ = try await run("number,status\n2122200900,intermediate\n")
        #expect(counts(try await run("number,status\n2122200900,Active\n"), "unchanged") == [1])
        let port = #"{"numbers": ["+12122200900"], "dueAt": "\#(core.registry.records.now.adding(days: 9))"}"#
        try await api.must(.post, "/v1/port-ins", as: core.telnyxToken, port)
        #expect(counts(try await run("number,status\n2122200900,Active\n", as: core.telnyxToken), "rejected") == [1])
        try await api.must(.post, "/v1/numbers/+12122200900/port/approve", as: core.verizonToken)
        let job = try await run("number,status\n2122200900,Active\n", as: core.telnyxToken)
        #expect(counts(job, "rejected", "noHolder") == [0, 1] && job.text.contains("1 number ports in on 20"))
    }

    @Test("An option of another kind of import is refused")
    func options() async throws {
        let reply = try await api.ask(
            .post,
            "/v1/imports?kind=numbers&replace=true",
            as: core.verizonToken,
            "number",
            headers: [.contentType: "text/csv"]
        )
        #expect(reply.status == 422 && reply["field"] == "replace")
    }
}
