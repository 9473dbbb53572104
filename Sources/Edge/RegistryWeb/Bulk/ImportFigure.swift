import Formats

/// One count in a sentence such as "142 new, 14 customers, 4 rejected".
struct ImportFigure {
    private let text: String?

    init(_ count: Int, _ many: String, one: String? = nil) {
        text = count > 0 ? ProgressText.grouped(count) + " " + (count == 1 ? one ?? many : many) : nil
    }

    static func sentence(_ figures: [ImportFigure], otherwise: String = "") -> String {
        let parts: [String] = figures.compactMap(\.text)
        return parts.isEmpty ? otherwise : parts.joined(separator: ", ")
    }
}
