import Formats
import Numbering
import RegistryContract
import RegistryHTTP

extension PortRouting.Changes {
    /// Validates the routing in a request about numbers of `plan`.
    init(_ body: Model<API.PortRoutingDraft>?, in plan: NumberingPlan?) throws(Problem) {
        // The model of an included shape also has the members of the shape around it.
        let values = try NumberFieldValues.texts((body?.json.members ?? []).filter { $0.name != "numbers" })
        do throws(FieldError) {
            try self.init(NumberChanges(anywhere: values, preferring: plan))
        } catch {
            throw Problem(error)
        }
    }
}

extension PortOrderRouting.Changes {
    /// Validates the routing in a request about a port order. `unread` are texts that the response already reports as
    /// invalid numbers.
    init(
        _ body: Model<API.PortRoutings>,
        in plan: NumberingPlan?,
        skipping unread: Set<String> = [],
        _ configuration: APIConfiguration
    ) throws(Problem) {
        self.init(common: try PortRouting.Changes(body.routing, in: plan), replacesAll: body.replaceRouting)
        let limit = PortRecord.maximumCount
        var count = 0
        for entry in body.numberRouting ?? [] {
            let texts = try configuration.expanded(entry.numbers, limit: limit)
            count += texts.count
            guard count <= limit else { throw .field("numberRouting", "can have at most \(limit) numbers") }
            let changes = try PortRouting.Changes(entry.fields, in: plan)
            for text in texts where !unread.contains(text) {
                let earlier = numbers.updateValue(changes, forKey: try configuration.number(text))
                guard earlier ?? changes == changes else {
                    throw .field("numberRouting", "must not give a number two different routings", value: text)
                }
            }
        }
    }
}

extension Model<API.PlannedRouting> {
    /// Returns `nil` if no field is set. The caller must already be authorized to see all of `routing`.
    init?(_ routing: PortRouting) {
        guard routing != .none else { return nil }
        let addresses = routing.reachability.map { entry in
            Model<API.Reachability> {
                $0.service = entry.service
                $0.uri = entry.uri
                $0.order = Int(entry.order)
                $0.preference = Int(entry.preference)
            }
        }
        self.init {
            $0.routingNumber = routing.routingNumber
            $0.reachability = addresses.isEmpty ? nil : addresses
            $0.cnam = routing.cnam
            $0.customer = routing.customer?.description
        }
    }
}
