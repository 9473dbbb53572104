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
        guard let written else {
            if configuration.numbers(searchedBy: typed).isEmpty { return }
            throw .field("q", "must be one number or one range, not a list", value: typed)
        }
        let ends = [0, written.count - 1].compactMap { try? configuration.number(written[$0]) }
        if ends.count == 2, ends[0] <= ends[1] { (range, text) = (ends[0]...ends[1], nil) }
    }
}

extension APIConfiguration {
    /// The numbers of a search for a range or a list. Any other search has none.
    package func numbers(searchedBy text: String) -> Set<TelephoneNumber> {
        let texts = (try? NumberTexts.read(text, limit: NumberRange.countLimit)) ?? []
        let numbers = Set(texts.compactMap { try? number($0) })
        return numbers.count > 1 ? numbers : []
    }
}
