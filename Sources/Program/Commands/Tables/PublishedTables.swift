import Formats

extension PublishedTables {
    /// The ISO 3166 codes of the countries in the built-in area code table.
    static let countries: [String] = Set(rows(areaCodesCSV).compactMap { $0["country"] }).sorted()

    /// Returns these countries' area codes and the shared service codes, as CSV with a header row.
    static func areaCodesCSV(of countries: Set<String>) -> [UInt8] {
        let records = records(areaCodesCSV)
        var writer = CSVWriter()
        guard let header = records.first?.fields, let country = header.firstIndex(of: "country") else { return [] }
        writer.write(header)
        for record in records.dropFirst() where !record.isBlank {
            let name = record.fields[country]
            if name.isEmpty || countries.contains(name) { writer.write(record.fields) }
        }
        return writer.bytes
    }

    /// Every row of a table by column name; empty fields are left out.
    public static func rows(_ table: String) -> [[String: String]] {
        let records = records(table)
        guard let header = records.first?.fields else { return [] }
        return records.dropFirst().filter { !$0.isBlank }.map { record in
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
