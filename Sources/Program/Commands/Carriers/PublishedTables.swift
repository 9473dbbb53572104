import CPublishedTables
import Formats

/// Published area code and carrier data for seeding a new registry. Each table is CSV (RFC 4180) with a header row.
public enum PublishedTables {
    /// The North American Numbering Plan area codes of `areaCodesDate`, sorted by code.
    ///
    /// Columns:
    /// - `npa`: The area code.
    /// - `kind`: "geographic" or "non-geographic".
    /// - `place`: A two-letter US state code, or the name of a province, country or service.
    /// - `country`: The ISO 3166 code. Empty for services that span all countries.
    /// - `time_zone`: NANPA's notation ("EC" means Eastern and Central), or a tz database name.
    /// - `overlay`: All area codes that share part of the area, including this one.
    /// - `latitude`, `longitude`: Degrees (WGS 84). Empty for services. The position is a town central to the area's
    ///   exchanges, a principal city in Canada, or an island's capital. It suits map pins and proximity searches, but
    ///   not boundaries.
    ///
    /// Source: NANPA's NPA Database. US town positions come from the zipcodes package
    /// (MIT), for the exchanges that libphonenumber names (Apache-2.0).
    public static let areaCodesCSV = String(cString: ctable_area_codes)

    /// The date of the NANPA report behind the area code table. The table has the codes that were in service then, and
    /// those that the report scheduled for 2026.
    static let areaCodesDate = "November 26, 2025"

    /// Real operating company numbers (OCNs), mostly those of the carriers that held the most numbers in 2022.
    ///
    /// The columns are `ocn`, `company`, `state` and `company_type`. `state` is a two-letter code, and is empty unless
    /// nearly all of the carrier's codes are in one state. `company_type` is spelled as in NANPA's reports.
    ///
    /// Source: NANPA, code and block reports, 2022-10.
    public static let ocnsCSV = String(cString: ctable_ocns)

    /// The ISO 3166 codes of the countries in the built-in area code table.
    static let countries: [String] = Set(rows(areaCodesCSV).compactMap { $0["country"] }).sorted()

    /// Returns these countries' area codes and the shared service codes, as CSV with a header row.
    static func areaCodesCSV(of countries: Set<String>) -> [UInt8] {
        let records = records(areaCodesCSV)
        var writer = CSVWriter()
        guard let header = records.first?.fields, let country = header.firstIndex(of: "country") else { return [] }
        writer.write(header)
        for record in records.dropFirst() where !record.isEmpty {
            let name = record.fields[country]
            if name.isEmpty || countries.contains(name) { writer.write(record.fields) }
        }
        return writer.bytes
    }

    /// Every row of a table by column name; empty fields are left out.
    public static func rows(_ table: String) -> [[String: String]] {
        let records = records(table)
        guard let header = records.first?.fields else { return [] }
        return records.dropFirst().filter { !$0.isEmpty }.map { record in
            Dictionary(zip(header, record.fields).filter { !$0.1.isEmpty }) { first, _ in first }
        }
    }

    private static func records(_ table: String) -> [CSVRecord] {
        var reader = CSVReader()
        var records: [CSVRecord] = []
        reader.read(Array(table.utf8)) { records.append($0) }
        reader.finish { records.append($0) }
        return records
    }
}
