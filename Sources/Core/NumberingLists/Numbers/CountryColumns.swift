import Formats
import Numbering

/// The columns that say in which country each row's number is, by a calling code, an ISO code or a name.
///
/// A number that has its own plus sign needs none of them.
struct CountryColumns: Hashable, Sendable {
    static let target: String = "country"

    /// A heading must have one of these, and nothing else but `qualifiers`.
    private static let words: Set<String> = CellWords.set(
        """
        country ctry cntry callingcode dialcode dialingcode diallingcode isdcode iddcode internationalprefix intlprefix \
        internationalcode intlcode iso3166 land landes länder laender pays país pais paese nazione kraj kraju země maa \
        ülke страна страны країна 国 国家 국가
        """
    )
    private static let qualifiers: Set<String> = CellWords.set(
        """
        code name iso alpha 1 2 3 prefix calling dial dialing dialling international intl e164 phone telephone tel number \
        did tn line region or of de del du da do vorwahl kennzahl kennung kürzel nummer kod kode koodi kodu indicatif \
        código codigo codice prefijo prefisso indicativo kierunkowy код 名 番号 コード 代码 코드
        """
    )
    private static let areaNames: Set<String> = CellWords.set(
        "areacode ac npa ndc citycode stdcode vorwahl ortsvorwahl ortsnetzkennzahl netnummer ddd lada códigodeárea"
    )

    private let countries: [Int]
    /// A column of area codes, which the numbers may or may not repeat.
    private let area: Int?
    private let notation: NationalNotation

    var targets: [Int: String] {
        Dictionary(countries.map { ($0, Self.target) } + (area.map { [($0, NumberParts.target)] } ?? [])) { $1 }
    }

    /// Finds the columns. `names` are further headings, which mean the country only beside the table's other columns.
    init?(_ places: inout ColumnPlaces, names: Set<String>, _ mapping: ColumnMapping) {
        let mapped: [Int: String] = mapping.fields(in: places.header)
        let isCustom: Bool = mapping.customFields.named(Self.target) != nil
        let areas: [Int] = places.find(Self.areaNames)
        // Beside a street, a plain `Country` may be part of the customer's address, so the judge asks about it.
        let hasAddress: Bool = places.header.columns.contains { ColumnHeading($0).isStreet }
        countries = places.header.columns.map(\.listKey).enumerated().filter { place, name in
            if mapped[place] == Self.target, !isCustom { return true }
            guard mapped[place] != ColumnMapping.ignore else { return false }
            if names.contains(name) || name == "cc" && !areas.isEmpty { return true }
            guard let parts = name.parts(among: Self.words.union(Self.qualifiers)) else { return false }
            return !Self.words.isDisjoint(with: parts) && !(hasAddress && Self.words.contains(name) && name.count < 8)
        }.map(\.offset)
        guard !countries.isEmpty else { return nil }
        (area, notation) = (areas.first, NationalNotation(mapping))
        for place in targets.keys { places.share(place) }
    }

    /// Returns a row's calling code and the column that gives it, or `nil` if its cells are blank.
    func country(in record: CSVRecord, _ places: ColumnPlaces) throws(FieldError) -> (code: UInt16, place: Int)? {
        var found: (code: UInt16, place: Int)?
        for place in countries {
            guard let cell = CustomerColumns.filled(places.wordIfPresent(place, record)) else { continue }
            guard let code = CountryName.callingCode(in: cell) else {
                throw problem(place, places, "must be the number's country, such as GB or +44")
            }
            if let found, found.code != code {
                throw problem(place, places, "must agree with \(excerpt(places.name(found.place)))")
            }
            if found == nil || cell.contains(where: \.isNumber) { found = (code, place) }
        }
        return found
    }

    /// Whether a number has a plus sign, other than in a spreadsheet's `2.079460123E+09`.
    static func hasOwnCode(_ text: String) -> Bool {
        text.utf8.contains { $0 == UInt8(ascii: "+") || $0 > 0x7E } && WrittenCode.plain(text).contains("+")
    }

    /// Returns a row's number with its country code. It may still be invalid.
    func number(_ written: String, in record: CSVRecord, _ places: ColumnPlaces) throws(FieldError) -> String {
        guard !Self.hasOwnCode(written), let (code, place) = try country(in: record, places) else { return written }
        let (text, home) = (try withArea(WrittenCode.plain(written), in: code, record, places), notation.home.code)
        let dialed: TelephoneNumber? = notation.dialed(text, in: code)
        if let dialed, code == home || notation.isUsual(dialed) { return dialed.description }
        // The number may be written as it is dialed from the home country.
        let atHome: TelephoneNumber? = notation.dialed(text, in: home)
        if let atHome, atHome.callingCode == code { return atHome.description }
        let number: TelephoneNumber? = notation.number(text, in: code)
        // A name can as well say where the customer lives, and some area codes start like their country code.
        let isByName: Bool = !places.text(place, record).contains(where: \.isNumber)
        let mayBeAtHome: Bool = isByName && notation.isUsual(atHome) && !notation.isUsual(number)
        let mayHaveCode: Bool = dialed == nil && text.hasPrefix("\(code)") && notation.isUsual("+" + text, in: code)
        guard !mayBeAtHome, !mayHaveCode else {
            throw problem(
                place,
                places,
                "leaves it unclear which number \(excerpt(text)) is: write that with its plus sign"
            )
        }
        return number?.description ?? "+\(code) \(text)"
    }

    private func withArea(_ text: String, in code: UInt16, _ record: CSVRecord, _ places: ColumnPlaces)
        throws(FieldError) -> String
    {
        guard let area, case let cell = places.wordIfPresent(area, record), cell.contains(where: \.isNumber) else {
            return text
        }
        let starts: [Substring] = [cell, text].map { $0.filter(\.isNumber).drop { $0 == "0" } }
        let mayHaveIt: Bool = starts[1].hasPrefix(starts[0]) || starts[1].hasPrefix("\(code)" + starts[0])
        let (joined, isWhole): (String, Bool) = ("\(cell) \(text)", notation.isUsual(text, in: code))
        guard notation.isUsual(joined, in: code) else { return mayHaveIt || isWhole ? text : joined }
        guard mayHaveIt, isWhole else { return joined }
        throw problem(area, places, "may or may not be a part of \(excerpt(text)): write that with its plus sign")
    }

    /// The cell is not quoted, because a shifted row can have a PIN there.
    private func problem(_ place: Int, _ places: ColumnPlaces, _ rule: String) -> FieldError {
        FieldError(field: places.name(place), value: "", rule: rule + ", or ignore the column")
    }
}
