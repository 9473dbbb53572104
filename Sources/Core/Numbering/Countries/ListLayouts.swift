/// How a regulator's file is divided into cells, if that can't be detected, and what its status column means.
package struct ListShape<Status: RawRepresentable<String> & CaseIterable & Sendable>: Sendable {
    /// The names of the columns of a file that has no header row.
    package let columns: [String]?
    package let separator: UInt8?
    /// The heading of the status column.
    package let status: String?
    /// The cells of the status column. A final `*` stands for any text.
    package let statuses: [(text: String, meaning: Status)]

    fileprivate init(_ list: PlanReader, keys: [String]) throws(PlanError) {
        let names = Status.allCases.map(\.rawValue)
        try list.limited(to: keys + ["columns", "separator", "status"] + names)
        columns = try list["columns"]?.texts()
        separator = try list["separator"]?.one("must be one punctuation mark, such as \"#\"") {
            $0.utf8.count == 1 && $0 != "\"" && $0.listKey.isEmpty ? $0.utf8.first : nil
        }
        var statuses: [(text: String, meaning: Status)] = []
        for meaning in Status.allCases {
            for item in list[meaning.rawValue]?.items ?? [] {
                let text = item.value == "" ? "" : try item.text()
                guard !statuses.contains(where: { $0.text.listKey == text.listKey }) else {
                    throw item.error("has a status that is already listed")
                }
                statuses.append((text, meaning))
            }
        }
        if statuses.isEmpty, let status = list["status"] {
            throw status.error("needs the column's values, under " + names.joined(separator: ", "))
        }
        status = statuses.isEmpty ? nil : try list.required("status").text()
        self.statuses = statuses
    }

    /// Checks that a file without a header row has the columns that the layout uses.
    fileprivate func check(_ headings: [String], in list: PlanReader) throws(PlanError) {
        guard let names = columns?.map(\.listKey), let missing = headings.first(where: { !names.contains($0.listKey) })
        else { return }
        throw try list.required("columns").error("must include \(missing)")
    }
}

/// The columns of a regulator's list of blocks, by their headings.
package struct BlockListLayout: Sendable {
    package enum Status: String, CaseIterable, Sendable {
        case held, closed, free, withheld, skip
    }

    package let shape: ListShape<Status>
    /// The cells of these columns are joined.
    package let prefix: [String]
    package let first: String?
    package let last: String?
    package let size: String?
    package let digits: String?
    package let holder: String
    package let territory: String?
    /// The country code of each territory, by its `listKey`.
    package private(set) var codes: [String: UInt16] = [:]

    package var headings: [String] {
        prefix + [first, last, size, digits, holder, shape.status, territory].compactMap(\.self)
    }

    init(_ list: PlanReader) throws(PlanError) {
        shape = try ListShape(
            list,
            keys: ["prefix", "first", "last", "size", "digits", "holder", "territory", "codes"]
        )
        (last, size, digits) = try (list["last"]?.text(), list["size"]?.text(), list["digits"]?.text())
        first = last == nil && size == nil ? nil : try list.required("first").text()
        if let first = list["first"], (last == nil) == (size == nil) { throw first.error("needs either last or size") }
        prefix = try (first == nil ? list.required("prefix") : list["prefix"])?.texts() ?? []
        holder = try list.required("holder").text()
        territory = list["territory"] == nil && list["codes"] == nil ? nil : try list.required("territory").text()
        for (name, code) in territory == nil ? [] : try list.required("codes").members() {
            codes[name.listKey] = try code.countryCode()
        }
        try shape.check(headings, in: list)
    }
}

/// The columns of a regulator's list of area codes, by their headings.
package struct AreaCodeListLayout: Sendable {
    package enum Status: String, CaseIterable, Sendable {
        case open, closed, skip
    }

    package let shape: ListShape<Status>
    package let areaCode: String
    package let place: String?

    package var headings: [String] { [areaCode, place, shape.status].compactMap(\.self) }

    init(_ list: PlanReader) throws(PlanError) {
        shape = try ListShape(list, keys: ["areaCode", "place"])
        areaCode = try list.required("areaCode").text()
        place = try list["place"]?.text()
        try shape.check(headings, in: list)
    }
}
