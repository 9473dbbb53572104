import Numbering

/// Index rows for failed ports and their corrections. With these rows, the work queue never has to read the many ports
/// that completed.
extension RegistryIndex {
    static func failureRow(of port: NumberPort, _ number: TelephoneNumber) -> [UInt8]? {
        guard port.order == nil, port.needsCorrection else { return nil }
        return failedPorts(of: port.gaining) + newestFirst(port.changedAt) + number.digits.utf8
    }

    static func failureRows(of order: PortRecord) -> [[UInt8]] {
        var rows: [[UInt8]] = []
        if order.needsCorrection, let failure = order.lastFailure {
            rows.append(failedPortOrders(of: order.gaining) + newestFirst(failure.at) + order.id.base32.utf8)
        }
        if let original = order.corrects { rows.append(corrections(of: original) + order.id.base32.utf8) }
        return rows
    }

    static func failedPorts(of ocn: OCN) -> [UInt8] { IndexPrefix.failedPort.row("\(ocn)") }

    static func failedPortOrders(of ocn: OCN) -> [UInt8] { IndexPrefix.failedPortOrder.row("\(ocn)") }

    static func corrections(of order: Identifier) -> [UInt8] { IndexPrefix.correction.row(order.base32) }

    static func newestFirst(_ time: Timestamp) -> [UInt8] {
        text(of: 999_999_999_999_999 - time.millisecondsSinceEpoch)
    }
}
