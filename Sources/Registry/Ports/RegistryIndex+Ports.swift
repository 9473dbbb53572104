import Numbering

/// Index rows for ports.
///
/// Ports that belong to a port order have no index rows, because the port order is indexed instead.
///
/// The phase is "o" for open ports, which are sorted by deadline, and "e" for ended ports, which are sorted newest
/// first.
extension RegistryIndex {
    private static let open = UInt8(ascii: "o")
    private static let ended = UInt8(ascii: "e")
    static let timeLength = 15

    /// Returns the index rows for a number's port.
    static func portRows(of port: NumberPort, _ number: TelephoneNumber) -> [[UInt8]] {
        guard port.order == nil else { return [] }
        let digits = Array(number.digits.utf8)
        var rows = [ports(.gaining, isEnded: !port.isOpen, of: port.gaining) + time(of: port) + digits]
        if let losing = port.losing {
            rows.append(ports(.losing, isEnded: !port.isOpen, of: losing) + time(of: port) + digits)
        }
        if let event = port.deadline { rows.append(timedPorts + text(of: event.millisecondsSinceEpoch) + digits) }
        if let failure = failureRow(of: port, number) { rows.append(failure) }
        return rows + routingRows(of: port, number)
    }

    /// Returns the row prefix for one carrier's ports, or for all carriers' ports.
    static func ports(_ side: PortSide, isEnded: Bool, of ocn: OCN?) -> [UInt8] {
        let prefix: IndexPrefix = side == .gaining ? .portIn : .portOut
        return prefix.bytes + [isEnded ? ended : open] + (ocn.map { Array($0.description.utf8) } ?? [])
    }

    /// The row prefix for ports with a pending time-based transition.
    static let timedPorts = IndexPrefix.timedPort.bytes

    /// Returns the upper bound for rows of ports with a transition due by the given time.
    static func timedPorts(through time: Timestamp) -> [UInt8] {
        timedPorts + text(of: time.millisecondsSinceEpoch) + [UInt8(ascii: "~")]
    }

    /// Parses the number from a port's row.
    static func portNumber(of row: [UInt8]) -> TelephoneNumber? {
        let head: Int
        switch IndexPrefix(of: row) {
        case .portIn, .portOut: head = 6 + timeLength
        case .timedPort: head = 1 + timeLength
        default: return nil
        }
        return row.count > head ? TelephoneNumber(utf8: row[head...]) : nil
    }

    private static func time(of port: NumberPort) -> [UInt8] {
        guard let event = port.deadline else {
            return newestFirst(port.changedAt)
        }
        return text(of: event.millisecondsSinceEpoch)
    }

    static func text(of value: UInt64) -> [UInt8] {
        let digits = Array("\(value)".utf8)
        return Array(repeating: UInt8(ascii: "0"), count: max(0, timeLength - digits.count)) + digits
    }
}
