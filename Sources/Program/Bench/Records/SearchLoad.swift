import Numbering
import RegistryClient
import Replication

/// Measures a variety of list and search queries over sample records.
struct SearchLoad {
    /// A query that is sent with random parameters.
    struct Question: Sendable {
        let name: String
        let make: @Sendable (SampleStore, inout SplitMix64) -> (path: String, query: [(name: String, value: String?)])
    }

    let sample: SampleStore
    let client: RegistryClient

    func run(_ load: MixedLoad) async throws -> [MixedLoad.Row] {
        let (sample, client, questions) = (sample, client, Self.questions)
        return try await load.run(questions.map(\.name)) { kind, random in
            questions[kind].make(sample, &random)
        } send: { question in
            try await client.page(question.path, question.query, limit: 100).items.count
        }
    }

    // MARK: - Queries

    private static let questions: [Question] = [
        held("holdings of a carrier") { _, _ in [] },
        held("... in an area code") { sample, random in [("areaCode", areaCode(sample, &random))] },
        held("... in a block") { sample, random in [("block", block(sample, &random))] },
        held("... that age") { _, _ in [("state", "aging")] },
        held("... aging, in an area code") { sample, random in
            [("state", "aging"), ("areaCode", areaCode(sample, &random))]
        },
        held("... of a type") { _, _ in [("type", "landline")] },
        held("... with a word") { _, random in [("q", ["PIZZA", "smi", "Jane Doe"][Int(random.next() % 3)])] },
        held("... with digits") { _, random in [("q", "\(1_000 + random.next() % 9_000)")] },
        Question(name: "all carriers, in an area code") { sample, random in
            ("/v1/numbers", [("areaCode", areaCode(sample, &random))])
        },
        Question(name: "everybody's that age") { sample, random in
            ("/v1/numbers", [("areaCode", areaCode(sample, &random)), ("state", "aging")])
        },
        free("free in an area code") { sample, random in [("areaCode", areaCode(sample, &random))] },
        free("free in a block, for its holder") { sample, random in
            [("block", block(sample, &random)), ("ocn", carrier(sample, &random))]
        },
        free("free for a carrier") { sample, random in
            [("areaCode", areaCode(sample, &random)), ("ocn", carrier(sample, &random))]
        },
        free("free, ends with 4 digits") { sample, random in
            [("areaCode", areaCode(sample, &random)), ("endsWith", "\(1_000 + random.next() % 9_000)")]
        },
        free("free, contains letters") { sample, random in
            [("areaCode", areaCode(sample, &random)), ("contains", ["PIZZA", "CAFE", "TAXI"][Int(random.next() % 3)])]
        },
        free("free near a point") { _, random in
            [("near", "\(30 + Double(random.next() % 160) / 10),\(-120 + Double(random.next() % 480) / 10)")]
        },
    ]

    private typealias Filters = @Sendable (SampleStore, inout SplitMix64) -> [(name: String, value: String?)]

    private static func held(_ name: String, _ filters: @escaping Filters) -> Question {
        Question(name: name) { sample, random in
            ("/v1/numbers", [("ocn", carrier(sample, &random))] + filters(sample, &random))
        }
    }

    private static func free(_ name: String, _ filters: @escaping Filters) -> Question {
        Question(name: name) { sample, random in ("/v1/available", filters(sample, &random)) }
    }

    private static func carrier(_ sample: SampleStore, _ random: inout SplitMix64) -> String {
        sample.carriers[Int(random.next() % UInt64(sample.carriers.count))].description
    }

    private static func areaCode(_ sample: SampleStore, _ random: inout SplitMix64) -> String {
        "\(sample.areaCodes[Int(random.next() % UInt64(sample.areaCodes.count))])"
    }

    private static func block(_ sample: SampleStore, _ random: inout SplitMix64) -> String {
        let exchange = sample.exchanges[Int(random.next() % UInt64(sample.exchanges.count))]
        return "1\(areaCode(sample, &random))\(exchange)-\(random.next() % 10)"
    }
}
