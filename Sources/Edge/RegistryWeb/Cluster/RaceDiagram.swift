/// Lays out a trace as a sequence diagram. Horizontal positions are percentages, so that the diagram fits any screen
/// without shrinking its text.
enum RaceDiagram {
    /// The most messages that are drawn. The table has more.
    private static let drawn = 80
    private static let listed = 400
    private static let top = 62
    private static let step = 25

    /// Returns `nil` if there are no messages. Each lane is a node with a caption.
    static func display(_ trace: RaceTrace, lanes: [(node: UInt16, caption: String)]) -> Display? {
        guard let start = trace.messages.first?.microseconds, !lanes.isEmpty else { return nil }
        let gap = 100 / Double(lanes.count)
        func x(_ node: UInt16) -> Double { (Double(lanes.firstIndex { $0.node == node } ?? 0) + 0.5) * gap }
        func percent(_ x: Double) -> String { "\((x * 10).rounded() / 10)%" }
        let rows = trace.messages.prefix(listed).enumerated().map { index, message -> Display in
            let (from, to) = (x(message.from), x(message.to))
            let way = to > from ? gap : -gap
            let hundredths = (message.microseconds - start) / 10
            return [
                "from": "\(message.from)", "to": "\(message.to)", "label": message.label, "family": message.family,
                "time": "\(hundredths / 100).\(hundredths % 100 / 10)\(hundredths % 10)", "isLost": message.isLost,
                "start": percent(from), "end": percent(message.isLost ? to - way * 0.15 : to),
                "middle": percent(from + way / 2), "isLeftward": to < from, "y": "\(top + step * index)",
            ]
        }
        return [
            "lanes": lanes.map { ["id": "\($0.node)", "caption": $0.caption, "x": percent(x($0.node))] as Display },
            "arrows": Array(rows.prefix(drawn)), "rows": rows, "isCutOff": rows.count > drawn,
            "height": "\(top + step * min(rows.count, drawn) - 8)",
        ]
    }
}

extension TracedMessage {
    /// The message in words, such as `refused 1.3.1 for 1.4.2`.
    package var label: String {
        let name = kind.replacing("-", with: " ")
        let parts = family == "refused" ? [name, refused, "for", ballot] : [name, ballot]
        return parts.filter { !$0.isEmpty }.joined(separator: " ")
    }

    /// The entry of the legend that explains the message.
    fileprivate var family: String {
        switch kind.prefix(while: { $0 != "-" }) {
        case "prepare", "promise": "prepare"
        case "accept", "accepted": "accept"
        case "refused": "refused"
        case "chosen": "chosen"
        default: "other"
        }
    }
}
