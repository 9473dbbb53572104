import Formats
import Numbering

/// The column that says when each row's service ended.
///
/// A date in it can release a number, so it is read only if it is mapped or has exactly our own heading.
struct DisconnectColumn: Sendable {
    static let target: String = "disconnect_date"

    let place: Int
    private var times: InventoryTime = InventoryTime()

    init?(_ places: inout ColumnPlaces) throws(FieldError) {
        let names: Set<String> = [Self.target.listKey]
        let others = places.find(names).filter { !places.isMapped($0) && places.name($0) != Self.target }
        guard let place = try places.take(names, except: others) else { return nil }
        self.place = place
    }

    /// Few rows have an end, so the other columns help to tell whether the month comes first.
    mutating func learn(from records: [CSVRecord]) {
        let own = records.compactMap { place < $0.fields.count ? $0.fields[place] : nil }
        times.learn(from: own + records.prefix(200).flatMap(\.fields))
    }

    func hasDate(in record: CSVRecord, _ places: ColumnPlaces) -> Bool {
        !InventoryTime.isNever(places.wordIfPresent(place, record))
    }

    /// Returns `nil` if the service goes on.
    func time(in record: CSVRecord, _ places: ColumnPlaces) throws(FieldError) -> Timestamp? {
        guard hasDate(in: record, places) else { return nil }
        guard let time = times.read(places.word(place, record)) else {
            throw places.problem(place, record, InventoryTime.rule)
        }
        return time
    }
}
