/// Everything that a route server needs from a number's record, including the effect of a scheduled port.
///
/// A profile does not contain the telephone number, so many numbers can share the same profile.
package struct RouteProfile: Hashable, Sendable {
    /// The destination of calls to a number that is in use.
    package struct Destination: Hashable, Sendable {
        package let route: OwnRoute
        /// The number's SIP addresses, in the packed `SIPAddresses` format.
        package let addresses: [UInt8]

        package init(_ route: OwnRoute, addresses: [UInt8] = []) {
            self.route = route
            self.addresses = addresses
        }

        fileprivate init?(_ record: NumberRecord) {
            guard let route = OwnRoute(record) else { return nil }
            self.init(route, addresses: SIPAddresses.pack(record.servedReachability, of: record.number))
        }
    }

    /// A port that will take effect on its due date unless the number's record changes first.
    package struct ScheduledPort: Hashable, Sendable {
        package let dueAt: Timestamp
        package let destination: Destination?

        package init(dueAt: Timestamp, destination: Destination?) {
            self.dueAt = dueAt
            self.destination = destination
        }
    }

    /// The current destination of calls, or `nil` if the number is not in use.
    package let destination: Destination?
    package let port: ScheduledPort?

    package init(_ destination: Destination?, port: ScheduledPort? = nil) {
        self.destination = destination
        self.port = port
    }

    /// Derives the profile from a number's record, applying the pending port's future deadlines to predict the route
    /// after the port. `order` is the port order that the number is bound to, if any.
    package init(_ record: NumberRecord, order: PortRecord?) {
        destination = Destination(record)
        guard record.port?.isOpen ?? false else {
            port = nil
            return
        }
        var later = record
        var time = Timestamp.epoch
        while let next = later.port?.nextEventAt {
            time = max(time, next)
            later = later.settled(at: time)
        }
        if let order, case .moves(let dueAt) = order.fate(of: record.number) {
            time = dueAt
            later = later.settled(at: dueAt, under: order)
        }
        let next = Destination(later)
        port = next == destination ? nil : ScheduledPort(dueAt: time, destination: next)
    }
}
