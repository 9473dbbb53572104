import AsyncHTTPClient
import Foundation
import NIOCore
import NIOHTTP1
import Numbering
import RegistryClient
import RegistryContract
import Replication

/// Measures console page load times on a node with sample records.
struct PageLoad: Sendable {
    /// The role of the user who opens a page.
    enum Visitor: CaseIterable, Sendable {
        case nobody
        case carrier
        case administrator
    }

    /// A page that is requested with random parameters.
    struct PageKind: Sendable {
        let name: String
        let visitor: Visitor
        let path: @Sendable (PageDraws) -> String
    }

    struct UnexpectedPage: Error, CustomStringConvertible {
        let description: String
    }

    private let address: String
    private let sample: SampleStore
    /// The tokens of the visitors' sessions.
    private let sessions: [Visitor: String]

    /// Creates a carrier account and an administrator account, and logs both in.
    init(node: SampleNode) async throws {
        address = node.address
        sample = node.sample
        let client = try node.makeClient()
        do {
            sessions = [
                .carrier: try await Self.logIn("carrier", ocn: try await Self.carrier(client), client),
                .administrator: try await Self.logIn("systemAdministrator", ocn: nil, client),
            ]
        } catch {
            await client.shutdown()
            throw error
        }
        await client.shutdown()
    }

    /// Returns the OCN of a carrier that holds numbers.
    private static func carrier(_ client: RegistryClient) async throws -> String {
        guard let ocn = try await client.v1.numbers.list({ $0.limit = 1 }).items.first?.ocn else {
            throw UnexpectedPage(description: "no carrier holds any numbers")
        }
        return ocn.description
    }

    private static func logIn(_ role: String, ocn: String?, _ client: RegistryClient) async throws -> String {
        let mail = role + "@bench.example"
        _ = try await client.v1.accounts.create {
            $0[text: \.mail] = mail
            $0.fields[text: \.name] = "Benchmark"
            $0.fields[text: \.role] = role
            $0.fields[text: \.ocn] = ocn
        }
        guard let code = try await client.v1.accounts.invite(mail).code else {
            throw UnexpectedPage(description: "the response did not include the invitation code for \(mail)")
        }
        let password = "words for a benchmark"
        _ = try await client.v1.accounts.reset(mail) {
            $0.code = code
            $0.password = password
        }
        return try await client.v1.sessions.logIn {
            $0[text: \.mail] = mail
            $0.password = password
        }.token
    }

    func run(_ load: MixedLoad) async throws -> [MixedLoad.Row] {
        let http = HTTPClient(
            eventLoopGroupProvider: .singleton,
            configuration: .init(redirectConfiguration: .disallow)
        )
        do {
            let rows = try await load.run(Self.kinds.map(\.name)) { kind, random in
                (Self.kinds[kind].visitor, Self.kinds[kind].path(PageDraws(sample: sample, &random)))
            } send: { visitor, path in
                try await open(path, as: visitor, http)
            }
            try await http.shutdown()
            return rows
        } catch {
            try? await http.shutdown()
            throw error
        }
    }

    /// - Returns: The size of the page in bytes.
    private func open(_ path: String, as visitor: Visitor, _ http: HTTPClient) async throws -> Int {
        var request = HTTPClientRequest(url: address + path)
        if let session = sessions[visitor] {
            request.headers.add(name: "Cookie", value: "e164_session=" + session)
        }
        let response = try await http.execute(request, timeout: .seconds(60))
        let body = try await response.body.collect(upTo: 16 << 20)
        guard response.status.code == 200 else {
            throw UnexpectedPage(description: "\(path) returned HTTP \(response.status.code)")
        }
        return body.readableBytes
    }

    // MARK: - Pages

    private static let kinds: [PageKind] = [
        page("home", .nobody) { _ in "/" },
        page("find: area code", .nobody) { "/find?areaCode=\($0.areaCode)" },
        page("find: letters", .nobody) { "/find?areaCode=\($0.areaCode)&contains=\($0.word)" },
        page("find: near a place", .nobody) { "/find?near=\($0.position)" },
        page("find: ZIP code", .nobody) { "/find?zip=10025&contains=\($0.word)" },
        page("find: town and area code", .carrier) { _ in "/find?place=New+York&areaCode=212" },
        page("search box", .carrier) { _ in "/lookup?q=Seattle" },
        page("home, for a carrier", .carrier) { _ in "/home" },
        page("activity", .carrier) { _ in "/activity" },
        page("number, for the public", .nobody) { "/numbers/\($0.number)" },
        page("number, for a carrier", .carrier) { "/numbers/\($0.number)" },
        page("numbers", .carrier) { _ in "/numbers" },
        page("numbers: area code", .carrier) { "/numbers?areaCode=\($0.areaCode)" },
        page("numbers: aging", .carrier) { _ in "/numbers?state=aging" },
        page("numbers: type and area code", .carrier) { "/numbers?type=landline&areaCode=\($0.areaCode)" },
        page("numbers: a word", .carrier) { "/numbers?q=\($0.word)" },
        page("numbers: digits", .carrier) { "/numbers?q=\($0.digits)" },
        page("numbers: highest first", .carrier) { _ in "/numbers?sort=-number" },
        page("numbers: by caller name", .carrier) { "/numbers?areaCode=\($0.areaCode)&sort=cnam" },
        page("customers", .carrier) { _ in "/customers" },
        page("blocks", .carrier) { _ in "/blocks" },
        page("block", .carrier) { "/blocks/\($0.block)" },
        page("ports", .carrier) { _ in "/ports" },
        page("jobs", .carrier) { _ in "/jobs" },
        page("utilization: area codes", .carrier) { _ in "/reports?by=areaCode" },
        page("utilization: blocks", .carrier) { "/reports?by=block&areaCode=\($0.areaCode)" },
        page("home, for an administrator", .administrator) { _ in "/home" },
        page("utilization: carriers", .administrator) { _ in "/reports" },
        page("administration log", .administrator) { _ in "/administration" },
        page("all numbers", .administrator) { _ in "/numbers" },
        page("all numbers: area code and state", .administrator) { "/numbers?state=aging&areaCode=\($0.areaCode)" },
        page("all numbers: highest first", .administrator) { _ in "/numbers?sort=-number" },
        page("carriers: by name", .administrator) { _ in "/ocns?sort=company" },
        page("all ports", .administrator) { _ in "/ports" },
        page("carriers", .administrator) { _ in "/ocns" },
        page("carrier", .administrator) { "/ocns/\($0.carrier)" },
        page("area codes", .administrator) { _ in "/area-codes" },
        page("area code", .administrator) { "/area-codes/1-\($0.areaCode)" },
        page("all blocks", .administrator) { _ in "/blocks" },
        page("cluster", .administrator) { _ in "/cluster" },
    ]

    private static func page(
        _ name: String,
        _ visitor: Visitor,
        _ path: @escaping @Sendable (PageDraws) -> String
    ) -> PageKind {
        PageKind(name: name, visitor: visitor, path: path)
    }
}

/// Random parameters for one page request.
struct PageDraws: Sendable {
    let areaCode: String
    let block: String
    let number: String
    let carrier: String
    let word: String
    let digits: String
    let position: String

    init(sample: SampleStore, _ random: inout SplitMix64) {
        func draw(_ count: Int) -> Int { Int(random.next() % UInt64(count)) }
        areaCode = "\(sample.areaCodes[draw(sample.areaCodes.count)])"
        let exchange = sample.exchanges[draw(sample.exchanges.count)]
        block = "1\(areaCode)\(exchange)-\(draw(10))"
        number = "+1\(areaCode)\(exchange)\(1_000 + draw(9_000))"
        carrier = sample.carriers[draw(sample.carriers.count)].description
        word = ["PIZZA", "CAFE", "TAXI"][draw(3)]
        digits = "\(1_000 + draw(9_000))"
        position = "\(30 + Double(draw(160)) / 10),\(-120 + Double(draw(480)) / 10)"
    }
}
