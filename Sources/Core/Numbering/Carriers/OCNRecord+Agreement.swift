/// A carrier gets numbers that it didn't ask for only if it has agreed, because their calls go to its switch at once.
extension OCNRecord {
    /// Whether subscribers can port to this carrier on their own, and other carriers can hand numbers over to it.
    package var takesSubscriberPorts: Bool { acceptsSubscriberPorts == true }

    /// Returns the reason that a caller can't start a port to this carrier.
    package func refusal(ofPortBy caller: Caller) -> Refusal? {
        guard !takesSubscriberPorts, caller.role.isServed else { return nil }
        let rule: String =
            "\(ocn) (\(company)) doesn't accept ports that subscribers start; contact that carrier to move your number"
        return .invalid("ocn", ocn.description, rule)
    }

    /// An administrator of this carrier needs no agreement, because it could ask for the number in the carrier's name.
    func refusal(ofHandoverBy caller: Caller) -> Refusal? {
        guard !takesSubscriberPorts, !caller.administers(ocn) else { return nil }
        let rule: String =
            "\(ocn) (\(company)) hasn't agreed to get numbers that it didn't ask for. That carrier must request the port, or agree (`e164 ocn update \(ocn) --subscriber-ports`)"
        return .invalid("ocn", ocn.description, rule)
    }
}
