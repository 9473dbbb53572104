import Commands
import Formats
import Foundation
import Numbering
import RegistryClient
import RegistryContract

/// Loads the demo's area codes, carriers and keys, and checks whether nodes are ready.
struct DemoLoader {
    /// The maximum number of concurrent requests.
    private static let width = 32

    let client: RegistryClient
    private let nodes: [String]
    private let key: String

    /// Creates a loader that connects to these nodes with the system administrator's key.
    init(nodes: [String], key: String) throws {
        (self.nodes, self.key) = (nodes, key)
        var configuration = ClientConfiguration(nodes: nodes, apiKey: APIKey(key))
        // All nodes start at once, possibly on a machine that is busy compiling.
        configuration.timeout = .seconds(60)
        client = try RegistryClient(configuration)
    }

    /// Whether the node at this address is running and can reach a majority.
    static func isReady(_ api: String) async -> Bool {
        var configuration = ClientConfiguration(nodes: [api])
        configuration.rounds = 1
        guard let client = try? RegistryClient(configuration) else { return false }
        let isReady = await client.ready()
        await client.shutdown()
        return isReady
    }

    /// Adds a plan and makes its country the home country. This is idempotent.
    func loadHomePlan(_ plan: NumberingPlan) async throws {
        _ = try await client.v1.countries.create { $0.plan = plan.document }
        // A node that is asked for a plan by its calling code fetches it, so none refuses the requests that follow.
        for node in nodes {
            let client = try DemoLoader(nodes: [node], key: key).client
            _ = try? await client.v1.countries.show("\(plan.code)")
            await client.shutdown()
        }
        _ = try await client.v1.policy.update { $0.settings = [(PolicySetting.homeCountry.name, plan.country)] }
    }

    /// Loads area codes and carriers. This is idempotent.
    func loadTables(of country: DemoCountry, progress: (_ done: Int, _ all: Int) -> Void) async throws {
        let (codes, companies) = (country.areaCodes, country.companies)
        let all = codes.count + companies.count
        var done = 0
        let client = client
        try await withThrowingTaskGroup(of: Void.self) { group in
            for (index, work) in (codes.map(Work.areaCode) + companies.map(Work.ocn)).enumerated() {
                if index >= DemoLoader.width {
                    try await group.next()
                    done += 1
                    progress(done, all)
                }
                group.addTask { try await work.put(client) }
            }
            while try await group.next() != nil {
                done += 1
                progress(done, all)
            }
        }
    }

    /// Creates the carriers' API keys.
    func makeCarriers(of country: DemoCountry) async throws -> [DemoFile.Carrier] {
        var made: [DemoFile.Carrier] = []
        for ocn in country.carriers.map(\.ocn) {
            let name = country.companies.first { $0["ocn"] == ocn }?["company"] ?? ocn
            let key = try await client.v1.apiKeys.create {
                $0.name = "Demo key of \(name)"
                $0[text: \.ocn] = ocn
            }
            guard let token = key.token else {
                throw DemoError("the response that contained the API key for \(name) was lost. Try again.")
            }
            // API keys don't get the erasure scope by default. Add it so that the demo's keys can be used to try every
            // feature.
            _ = try await client.v1.apiKeys.update(key.id) {
                $0.limits.scopes = key.scopes.compactMap { $0 } + [.eraseData]
            }
            made.append(DemoFile.Carrier(ocn: ocn, name: name, apiKey: token))
        }
        return made
    }

    private enum Work: Sendable {
        case areaCode([String: String])
        case ocn([String: String])

        func put(_ client: RegistryClient) async throws {
            switch self {
            case .areaCode(let row):
                _ = try await client.v1.areaCodes.create {
                    $0[text: \.areaCode] = row["npa"]
                    $0.fields.status = .open
                    $0.fields[text: \.kind] = row["kind"] == "geographic" ? "geographic" : "nongeographic"
                    $0.fields[text: \.place] = row["place"]
                    $0.fields[text: \.country] = row["country"]
                    $0.fields.latitude = row["latitude"].flatMap(Double.init)
                    $0.fields.longitude = row["longitude"].flatMap(Double.init)
                    $0.fields[text: \.timeZone] = row["time_zone"]
                    $0.fields[text: \.overlay] = row["overlay"]
                }
            case .ocn(let row):
                _ = try await client.v1.carriers.create {
                    $0[text: \.ocn] = row["ocn"]
                    $0.fields.company = row["company"]
                    $0.fields[text: \.state] = row["state"]
                    $0.fields[text: \.companyType] = row["company_type"]
                    $0.fields.status = .active
                }
            }
        }
    }
}
