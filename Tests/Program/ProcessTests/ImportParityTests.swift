import AsyncHTTPClient
import Foundation
import NIOCore
import NIOHTTP1
import ProcessTestSupport
import TestTiers
import Testing

/// The same files by API, command and console, each into a registry of its own.
@Suite(.system, .timeLimit(.minutes(4)))
struct ImportParityTests {
    private enum Way: CaseIterable {
        case api, command, console
    }

    private struct File {
        let kind: String
        let command: [String]
        var query: String = ""
        var form: String = ""
        let text: String
    }

    private static let billing = "Phone Number,Status,Account Name,Account No,Caller Name\n"
    private static let files: [File] = [
        File(kind: "area-codes", command: ["area", "import"], text: "npa,place\n315,Syracuse\n31x,Nowhere\n"),
        File(kind: "carriers", command: ["ocn", "import"], text: "ocn,company\n777A,Second\n9104,Renamed\n"),
        File(
            kind: "blocks",
            command: ["block", "import", "--create-ocns"],
            query: "&unknownOCNs=add",
            form: "&addCarriers=1",
            text:
                "NPA,NXX,X,OCN,Company\n212,220,A,9104,\n212,221,A,9104,\n315,300,1,777B,Third\n999,200,1,777B,Third\n"
        ),
        File(
            kind: "migration",
            command: ["number", "migrate"],
            text: "TN,Status,OCN\n315-300-1000,active,777B\n315-300-1001,asleep,777B\n"
        ),
        File(
            kind: "numbers",
            command: ["number", "import", "--add-customers"],
            query: "&addCustomers=true",
            form: "&addCustomers=1",
            text: "March\n\n" + billing
                + "212-220-0000 to 212-221-1999,Active,Acme,1,ACME\n212-221-5000,Active,Bolt,2,BOLT\nnonsense,Active,Bolt,2,\n"
        ),
        File(
            kind: "numbers",
            command: ["number", "import", "--add-customers"],
            query: "&addCustomers=true",
            form: "&addCustomers=1",
            text: billing
                + "212-220-0001 to 212-221-1999,Active,Acme Inc,1,ACME\n212-221-5000,Disconnected,Bolt,2,\n212-220-0005,Suspended,Acme Inc,1,\n"
        ),
    ]

    @Test("Every interface gives the same records and the same report")
    func parity() async throws {
        var results: [[String]] = []
        for way in Way.allCases { results.append(try await load(by: way)) }
        for (api, command) in zip(results[0], results[1]) { #expect(api == command) }
        for (api, console) in zip(results[0], results[2]) { #expect(api == console) }
        #expect(
            results[0][4].contains(#""changed":12001"#) && results[0][5].contains(#""unchanged":11998"#),
            "\(results[0][4...5])"
        )
    }

    /// Returns each file's report, and then the records.
    private func load(by way: Way) async throws -> [String] {
        let cluster = try TestCluster(count: 1)
        defer { cluster.stopAllAndRemove() }
        try await cluster.startAll()
        try await cluster.prepare()
        let (administrator, clerk) = (
            try await session("systemAdministrator", cluster), try await session("ocnManager", cluster)
        )
        var results: [String] = []
        for file in Self.files {
            let token: String = file.kind == "numbers" ? clerk : administrator
            switch way {
            case .api:
                let path = "/v1/imports?name=file.csv&kind=" + file.kind + file.query
                try #require(
                    try await cluster.call(.POST, 1, path, body: file.text, contentType: "text/csv", token: token)
                        .status == 202
                )
            case .command:
                try file.text.write(toFile: cluster.directory + "/file.csv", atomically: true, encoding: .utf8)
                _ = try await cluster.run(file.command + [cluster.directory + "/file.csv"], at: [1], token: token)
            case .console: try await upload(file, token, cluster)
            }
            var job: String = ""
            try await cluster.wait("the job to end") {
                let list = try await cluster.call(.GET, 1, "/v1/orders", token: token).body
                let ids = list.matches(of: /"id":"([^"]+)"/).map(\.1)
                guard ids.count == results.count - (file.kind == "numbers" ? 3 : -1) else { return false }
                job = try await cluster.call(.GET, 1, "/v1/imports/\(ids[0])?wait=30", token: token).body.replacing(
                    ids[0],
                    with: "ID"
                )
                return job.contains("\"report\"")
            }
            #expect(job.contains(#""name":"file.csv""#))
            results.append(String(job[try #require(job.firstRange(of: "\"report\"")).lowerBound...]))
        }
        let export = try await cluster.call(
            .GET,
            1,
            "/v1/numbers/export?fields=number,state,cnam,version",
            token: clerk
        ).body
        let names =
            try await cluster.call(.GET, 1, "/v1/customers", token: clerk).body + cluster.call(.GET, 1, "/v1/ocns").body
        return results + [export, names.matches(of: /"(?:name|company)":"[^"]+"/).map(\.0).sorted().joined()]
    }

    private func session(_ role: String, _ cluster: TestCluster) async throws -> String {
        let (mail, password) = (role.lowercased() + "@carrier.example", #""password": "words for three imports""#)
        let carrier: String = role == "ocnManager" ? #", "ocn": "9104""# : ""
        _ = try await cluster.call(
            .POST,
            1,
            "/v1/accounts",
            body: #"{"mail": "\#(mail)", "name": "A", "role": "\#(role)"\#(carrier)}"#
        )
        let code = try #require(try await cluster.call(.POST, 1, "/v1/accounts/\(mail)/invite").json["code"])
        _ = try await cluster.call(.POST, 1, "/v1/accounts/\(mail)/reset", body: #"{"code": "\#(code)", \#(password)}"#)
        return try #require(
            try await cluster.call(.POST, 1, "/v1/session", body: #"{"mail": "\#(mail)", \#(password)}"#).json["token"]
        )
    }

    /// Does what the console's script does, and confirms the preview.
    private func upload(_ file: File, _ session: String, _ cluster: TestCluster) async throws {
        func send(_ path: String, _ body: String? = nil, token: String = "") async throws -> (
            text: String, location: String
        ) {
            var request = HTTPClientRequest(url: cluster.url(1, path))
            request.method = body == nil ? .GET : .POST
            request.headers = [
                "Cookie": "e164_session=" + session, "E164-Form-Token": token,
                "Content-Type": "application/x-www-form-urlencoded",
            ]
            request.body = body.map { .bytes(ByteBuffer(string: $0)) }
            let response = try await HTTPClient.shared.execute(request, timeout: .seconds(60))
            return (
                String(buffer: try await response.body.collect(upTo: 1 << 24)),
                response.headers.first(name: "Location") ?? ""
            )
        }
        let token = String(
            try #require(try await send("/import").text.firstMatch(of: /name="token" value="([^"]+)"/)).1
        )
        let path = try await send("/import/upload?name=file.csv&kind=" + file.kind + file.form, file.text, token: token)
            .location
        try await cluster.wait("the preview") { try await send(path).text.contains("id=\"import-confirm\"") }
        _ = try await send(path + "/confirm", "token=" + token)
    }
}
