import Formats

/// What carriers have been told about routes that they lose.
struct LastRouteModel {
    /// Whether the policy has required routes since before any port was requested.
    var isRequired = false
    /// The numbers whose pending port may have been what a warning was about.
    var warnedPorts: Set<String> = []
    /// The job that has just taken a route, whose result must say so.
    var owingJob: String?
}

/// A number that stays in service loses its last route only with a warning, and never if the policy requires routes.
extension Oracle {
    /// Runs before `service.routes` is updated. `exchange` is `nil` when only time has passed.
    func checkLastRoutes(_ effects: Effects, _ exchange: Exchange?, before: [String: NumberModel]) {
        let (cause, isAnnounced) = (
            exchange?.request.route ?? "the passing of time", exchange?.reply.warnsOfNoRoute == true
        )
        if let job = service.lastRoutes.owingJob.take(), exchange?.subject == job, cause == "GET /v1/orders/{id}",
            exchange?.reply.isSuccess == true, !isAnnounced
        {
            report(.unaskedChange(of: "last route", by: "a job, without a warning"), "", about: "/v1/orders")
        }
        for (number, route) in effects.routes.sorted(by: { $0.key < $1.key }) where !route.isReachable {
            let isLost = service.routes[number]?.isReachable == true
            guard isLost || service.routes[number] == nil && cause == "POST /v1/numbers/{number}/reclaim" else {
                continue
            }
            let isPorted = before[number]?.facts.carrier != carrier(of: number)
            if isLost, service.lastRoutes.isRequired {
                report(
                    .unaskedChange(of: "last route", by: "\(cause), against the policy"),
                    number,
                    about: number,
                    "/v1/blocks",
                    "/v1/ocns"
                )
            } else if cause == "POST /v1/orders", exchange?.reply.status == 202 {
                service.lastRoutes.owingJob = exchange?.reply["id"]
            } else if !isAnnounced, !(isPorted && service.lastRoutes.warnedPorts.contains(number)) {
                report(
                    .unaskedChange(of: "last route", by: "\(cause), without a warning"),
                    number,
                    about: number,
                    "/v1/blocks",
                    "/v1/ocns"
                )
            }
        }
        guard effects.wrote else { return }
        let pending = Set(numbers.filter(\.value.facts.hasOpenPort).keys)
        service.lastRoutes.warnedPorts.formIntersection(pending)
        guard let text = exchange?.reply.text, text.contains("have no route") else { return }
        service.lastRoutes.warnedPorts.formUnion(
            pending.filter { text.contains($0) || text.contains("more have no route") }
        )
    }
}

extension Reply {
    var warnsOfNoRoute: Bool { text.contains("have no route") || json?["routes"]?["lost"]?.integer ?? 0 > 0 }
}
