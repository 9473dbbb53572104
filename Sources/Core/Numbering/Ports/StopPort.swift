/// Cancels a port whose gaining carrier was deactivated, and so can't receive numbers (rule A3 of `docs/concepts/RULES.md`).
///
/// Nodes run this command while deactivating an OCN, and only the first run has an effect. The command is not added to
/// the record's list of recent requests.
package struct StopPort: Sendable {
    private let context: CommandContext
    private let gaining: OCN

    package init(context: CommandContext, gaining: OCN) { (self.context, self.gaining) = (context, gaining) }

    package func decide<Home: PortHome>(current: Home?, version: UInt64) -> Decision<Home> {
        context.decideOnExisting(.completePort, current, orElse: .notFound) { current in
            // A port that is due, or in its last minute, can't be canceled.
            var home: Home = current.settled(at: context.now)
            let time: Timestamp = max(context.now, home.updatedAt)
            guard var port = home.asPort(at: time), port.state.isOpen, port.state != .moving, port.gaining == gaining
            else { return .repeated(current) }
            port.remove(port.numbers, as: .cancelled, cause: .gainingCarrierInactive, at: time, by: .registry)
            home.store(port, at: time, after: nil, by: .registry)
            home.provenance = context.provenance(of: .cancelPort, after: current.provenance)
            return .write(home)
        }
    }
}
