import Compression
import Formats
import HTTPTypes
import Numbering
import NumberingLists
import Registry
import RegistryAPI
import RegistryContract
import RegistryTestSupport
import Testing

@Suite("Responses and events that have one of several shapes")
struct VariantTests {
    @Test("The record of each kind of change is read as that kind, in the feed and in a snapshot")
    func changes() async throws {
        let api = try await APIFixture()
        let root = api.core.administratorToken
        _ = try await api.ask(.post, "/v1/blocks", as: root, #"{"block": "1212220-0", "ocn": "9104"}"#)
        _ = try await api.ask(.post, "/v1/numbers/+12122200001/allocate", as: api.core.verizonToken)
        _ = try await api.ask(.post, "/v1/accounts", as: root, #"{"mail": "j@a.example", "name": "J", "ocn": "9104"}"#)
        let code = try #require(try await api.ask(.post, "/v1/accounts/j@a.example/invite", as: root)["code"]?.string)
        let password = #""password": "correct horse battery""#
        _ = try await api.ask(.post, "/v1/accounts/j@a.example/reset", as: nil, #"{"code": "\#(code)", \#(password)}"#)
        _ = try await api.ask(.post, "/v1/session", as: nil, #"{"mail": "j@a.example", \#(password)}"#)

        let reply = try await api.ask(.get, "/v1/changes?limit=1000", as: root)
        let changes = try Model<API.ChangePage>(checking: try #require(reply.json)).items
        #expect(Set(changes.map(\.kind?.rawValue)) == Set(RegistryChange.Kind.allCases.map(\.rawValue)))
        for change in changes {
            let record: JSONValue? =
                switch try #require(change.kind) {
                case .number: change.record.number?.json
                case .block: change.record.block?.json
                case .areaCode: change.record.areaCode?.json
                case .ocn: change.record.carrier?.json
                case .apiKey: change.record.apiKey?.json
                case .account: change.record.account?.json
                case .session: change.record.session?.json
                }
            #expect(record == change.record.json)
        }

        let file = try await api.ask(.get, "/v1/snapshots/latest", as: root).bytes
        let lines = try Unpacker.contents(of: file, sizeLimit: 1 << 20).split(separator: 0x0A)
            .map { try Model<API.SnapshotLine>(checking: JSONValue(parsing: Array($0))) }
        #expect(lines.count > 1 && lines[0].header != nil && lines.dropFirst().allSatisfy { $0.change != nil })
    }

    @Test("The response to an order is a report with status 200, or a job with status 202", arguments: [false, true])
    func orders(isJob: Bool) async throws {
        let api = try await APIFixture()
        let body = #"{"operation": "allocate", "range": {"first": "+12122200001", "count": 2}, "job": \#(isJob)}"#
        let reply = try await api.ask(.post, "/v1/orders", as: api.core.verizonToken, body, key: "o-1")
        let response = try Model<API.OrderResponse>(checking: try #require(reply.json))
        #expect(reply.status == (isJob ? 202 : 200))
        #expect(reply.headers[.location] == (isJob ? "/v1/orders/o-1" : nil))
        #expect(response.job?.total == (isJob ? 2 : nil))
        #expect(response.report?.results.count == (isJob ? nil : 2))
        #expect(throws: Violation.self) { try Model<API.OrderResponse>(checking: ["id": "o-1"]) }
    }

    @Test("The contract has every state of a job, every operation of an order and every type of event")
    func names() {
        #expect(API.OrderJob.State.allCases.map(\.rawValue) == BulkJob.Step.allCases.map(\.rawValue))
        #expect(API.Order.Operation.allCases.map(\.rawValue) == JobSpec.Operation.allCases.map(\.rawValue))
        let types =
            NumberEvent.Kind.allCases.map { "number." + $0.rawValue } + ["port.remark", "port.reversal", "test"]
        #expect(API.HookEvent.Kind.allCases.map(\.rawValue) == types)
    }

    @Test("A receiver can read every webhook event as a HookEvent")
    func hookEvents() async throws {
        let api = try await APIFixture()
        let (path, start) = ("/v1/numbers/+12122200001", api.core.clock.now)
        _ = try await api.ask(.post, path + "/allocate", as: api.core.verizonToken)
        _ = try await api.ask(.post, path + "/port/hand-over", as: api.core.verizonToken, #"{"ocn": "073H"}"#)
        let versions = await api.core.registry.hooks.versions(after: 0, since: start, limit: 1_000).versions
        let bodies = versions.flatMap { version in
            version.record.events(after: version.former).map { HookEventBody.text($0, version) }
        }
        let events = try (bodies + [HookEventBody.test(at: start)])
            .map { try Model<API.HookEvent>(checking: JSONValue(parsing: $0)) }
        #expect(events.first?.type == .allocate && events.first?.data.json["port"] == nil)
        #expect(events.first { $0.type == .port }?.data.port?.gaining == RegistryFixture.telnyx)
        #expect(events.last?.type == .test && events.last?.data.json == [:])
    }

    @Test("The OpenAPI document has a schema for each status of an order, and describes webhook events")
    func document() async throws {
        let document = try #require(try await APIFixture().ask(.get, "/v1/openapi.json").json)
        let responses = document["paths"]?["/v1/orders"]?["post"]?["responses"]
        for (status, name) in [("200", "OrderReport"), ("202", "OrderJob")] {
            let schema = responses?[status]?["content"]?["application/json"]?["schema"]
            #expect(schema?["$ref"]?.string == "#/components/schemas/" + name)
        }
        let headers = document["webhooks"]?["event"]?["post"]?["parameters"]?.elements?.compactMap {
            $0["name"]?.string
        }
        #expect(headers == ["webhook-id", "webhook-timestamp", "webhook-signature"])
    }
}
