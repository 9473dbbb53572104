import Numbering
import NumberingLists
import Registry

extension HoldingsQuery {
    /// Turns a search for a range, such as 2125550100-0199, into a filter.
    package mutating func readRange(_ configuration: APIConfiguration) throws(Problem) {
        guard let typed = text?.text else { return }
        let written: NumberRange?
        do throws(NumberRange.Problem) { written = try NumberRange(typed) } catch {
            throw .field("q", error.rule, value: typed)
        }
        guard let written else { return }
        let ends = [0, written.count - 1].compactMap { try? configuration.number(written[$0]) }
        if ends.count == 2, ends[0] <= ends[1] { (range, text) = (ends[0]...ends[1], nil) }
    }
}
