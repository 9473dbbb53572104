import Numbering

/// The position of a search: an area code, a phase and a number.
public struct AvailableCursor: Hashable, Sendable, CustomStringConvertible {
    /// The NPA, or 0 outside +1.
    var areaCode: UInt16
    var phase: Phase
    var position: TelephoneNumber

    /// A carrier's own blocks are searched first, then the open pool in the requested town, and then the rest of
    /// the open pool.
    enum Phase: String, Hashable, Sendable {
        case own = "o"
        case town = "t"
        case pool = "p"
    }

    /// The cursor as text, such as `"212-p-12125550123"`.
    public var description: String { "\(areaCode)-\(phase.rawValue)-\(position.digits)" }
}

extension AvailableCursor {
    /// Parses the format that `description` produces.
    public init?(_ text: some StringProtocol) {
        let parts = text.split(separator: "-", omittingEmptySubsequences: false)
        guard parts.count == 3, parts[0].utf8.count <= 3, let areaCode = UInt16(parts[0]),
            let phase = Phase(rawValue: String(parts[1])), let position = TelephoneNumber(digits: parts[2]),
            position.nanp == nil ? areaCode == 0 : areaCode >= 200
        else { return nil }
        self.init(areaCode: areaCode, phase: phase, position: position)
    }
}
