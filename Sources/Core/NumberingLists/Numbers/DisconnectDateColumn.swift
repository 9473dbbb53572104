import Formats
import Numbering

/// The column that says when each row's service ended.
///
/// A date in it can release a number, so it is read only if it is mapped or has exactly our own heading.
struct DisconnectDateColumn: Sendable {
    static let target: String = "disconnect_date"

    let place: Int
    private var times: InventoryTime = InventoryTime()

    init?(_ places: inout ColumnPlaces) throws(FieldError) {
        let names: Set<String> = [Self.target.listKey]
        let others = places.find(names).filter { !places.isMapped($0) && places.name($0) != Self.target }
        guard let place = try places.take(names, except: others) else { return nil }
        self.place = place
    }

    private init(at place: Int) { self.place = place }

    /// Returns the unmapped columns that are headed like this one. They can't release a number, but they can show that a
    /// disconnected row is too early, or is about an earlier line.
    static func candidates(in places: ColumnPlaces) -> [DisconnectDateColumn] {
        places.unmapped.filter { place in
            let heading = ColumnHeading(places.name(place))
            return
                (heading.isAbout(.disconnection)
                || ["enddate", "termdate", "serviceend", "serviceenddate"].contains(heading.name))
                && !heading.names(.otherDeadline)
        }.map(DisconnectDateColumn.init(at:))
    }

    /// Returns `nil` if the cell is no date. Of two readings, the later counts, so that no line is cut early.
    func likelyTime(in record: CSVRecord, _ places: ColumnPlaces) -> Timestamp? {
        guard hasDate(in: record, places) else { return nil }
        let cell = places.wordIfPresent(place, record)
        return InventoryTime.possibleDays(cell).max().map { times.read(InventoryTime.withCentury(cell) ?? cell) ?? $0 }
    }

    /// Few rows have an end, so the other columns help to tell whether the month comes first.
    mutating func learn(from records: [CSVRecord]) {
        let own = records.compactMap { place < $0.fields.count ? $0.fields[place] : nil }
        times.learn(from: own + own.compactMap(InventoryTime.withCentury) + records.prefix(200).flatMap(\.fields))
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
