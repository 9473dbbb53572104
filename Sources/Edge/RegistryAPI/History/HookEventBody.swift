import Formats
import Numbering
import Registry
import RegistryContract

/// The JSON payload of a webhook event. The payload is small, identical on every node, and contains nothing that the
/// receiver could not read through the API.
public enum HookEventBody {
    /// Returns the event type, such as `number.port`.
    public static func type(of event: NumberEvent) -> String { "number." + event.kind.rawValue }

    /// Returns the payload, which depends only on the arguments.
    public static func text(_ event: NumberEvent, _ version: NumberVersion, cluster: String? = nil) -> String {
        let record = version.record
        // A hold can be the version that stores a due port or the end of aging, of which a former carrier hears.
        let isForHolder: Bool = event.carriers.allSatisfy { $0 == record.ocn }
        return text(type(of: event), at: record.provenance.time) {
            $0.number = record.number
            $0.version = version.version
            if let cluster { $0.cluster = cluster }
            $0.operation = (isForHolder ? record.provenance : record.provenance.concealingHold).operation
            $0.state = record.state
            $0.ocn = record.ocn
            if event.kind == .port {
                $0.port = record.port.map { model($0, version.orderReference, at: record.updatedAt) }
            }
        }
    }

    /// Returns the type and the payload of an event that changes no number. A remark's text stays in the registry.
    package static func content(of event: PortDeskEvent, cluster: String?) -> (type: String, body: String) {
        var data = Model<API.HookEventData> { if let cluster { $0.cluster = cluster } }
        let type: API.HookEvent.Kind
        switch event.kind {
        case .remark(let party):
            type = .remark
            data.remark = Model {
                ($0.path, $0.by) = (event.subject.apiPath, party)
                ($0.losing, $0.gaining) = (event.losing, event.gaining)
            }
        case .reversal(let reversal):
            type = .reversal
            data.reversal = Model {
                ($0.path, $0.state) = (event.subject.apiPath, reversal.state)
                ($0.requestedBy, $0.respondBy) = (reversal.requestedBy, reversal.respondBy)
                ($0.losing, $0.gaining) = (reversal.port.losing, reversal.port.gaining)
            }
        }
        return (type.rawValue, text(type.rawValue, at: event.provenance.time) { $0 = data })
    }

    /// Returns the payload of a test event, which has no data.
    public static func test(at time: Timestamp) -> String { text(API.HookEvent.Kind.test.rawValue, at: time) { _ in } }

    private static func text(_ type: String, at time: Timestamp, _ data: (inout Model<API.HookEventData>) -> Void)
        -> String
    {
        let event = Model<API.HookEvent> {
            $0[text: \.type] = type
            $0.timestamp = time
            $0.data = Model(data)
        }
        return String(decoding: event.json.bytes, as: UTF8.self)
    }

    private static func model(_ port: NumberPort, _ orderReference: String?, at time: Timestamp) -> Model<
        API.HookEventPort
    > {
        Model {
            $0.state = port.state
            $0.losing = port.losing
            $0.gaining = port.gaining
            $0.dueAt = port.dueAt
            if let proposed = port.proposal(at: time) { $0.proposedDueAt = proposed }
            $0.cause = port.cause
            if let order = port.order { $0.order = order.uuid }
            if let orderReference { $0.orderReference = orderReference }
        }
    }
}
