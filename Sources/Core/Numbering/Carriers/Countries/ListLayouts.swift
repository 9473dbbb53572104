/// How a regulator's file is divided into cells, if that can't be detected, and what its status column means.
package struct ListShape<Status: RawRepresentable<String> & CaseIterable & Sendable>: Sendable {
    /// The names of the columns of a file that has no header row.
    package let columns: [String]?
    package let separator: UInt8?
    /// The encoding to suggest for a file that is not UTF-8.
    package let encoding: String?
    /// Punctuation that means nothing between digits.
    package let ignored: String
    /// The heading of the status column.
    package let status: String?
    /// The cells of the status column. A final `*` stands for any text.
    package let statuses: [(text: String, meaning: Status)]

    fileprivate init(_ list: PlanReader, keys: [String]) throws(PlanError) {
        let names = Status.allCases.map(\.rawValue)
        try list.limited(to: keys + ["columns", "separator", "status", "encoding", "ignore"] + names)
        columns = try list["columns"]?.texts()
        separator = try list["separator"]?.one("must be one punctuation mark, such as \"#\"") {
            $0.utf8.count == 1 && $0 != "\"" && $0.listKey.isEmpty ? $0.utf8.first : nil
        }
        let encodings = [0, 1, 2, 3, 4, 7].map { "windows-125\($0)" } + ["iso-8859-2"]
        let advice = " (name any other encoding when you import the file)"
        encoding = try list["encoding"]?.one("must be one of " + encodings.joined(separator: ", ") + advice) {
            encodings.contains($0.lowercased()) ? $0.lowercased() : nil
        }
        ignored =
            try list["ignore"]?.one("must be punctuation marks, such as \"-\"") { $0.listKey.isEmpty ? $0 : nil } ?? ""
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

    /// On which side the first and last number lack digits.
    package enum Padding: String, CaseIterable, Sendable {
        case left, right
    }

    package let shape: ListShape<Status>
    /// The cells of these columns are joined.
    package let prefix: [String]
    package let first: String?
    package let last: String?
    /// A column with both the first and the last number, and what can stand between them.
    package let range: String?
    package let through: [String]
    package let padding: Padding?
    package let size: String?
    package let digits: String?
    package let holder: String
    package let holderID: String?
    package let kind: String?
    /// The digits to put before the numbers of each kind, by its `listKey`.
    package private(set) var added: [String: String] = [:]
    package let territory: String?
    /// The country code of each territory, by its `listKey`.
    package private(set) var codes: [String: UInt16] = [:]

    package var headings: [String] {
        prefix + [first, last, range, size, digits, holder, holderID, kind, shape.status, territory].compactMap(\.self)
    }

    init(_ list: PlanReader) throws(PlanError) {
        shape = try ListShape(
            list,
            keys: [
                "prefix", "first", "last", "size", "digits", "holder", "territory", "codes", "range", "through", "pad",
                "holderID", "kind", "add",
            ]
        )
        (last, size, digits) = try (list["last"]?.text(), list["size"]?.text(), list["digits"]?.text())
        (range, holderID) = try (list["range"]?.text(), list["holderID"]?.text())
        through = try list["through"]?.texts() ?? ["-", "–", "to", "bis", "až", "t/m"]
        padding = try list["pad"]?.choice(Padding.self)
        if range != nil, let other = list["first"] ?? list["last"] { throw other.error("can't be combined with range") }
        first = range != nil || last == nil && size == nil ? nil : try list.required("first").text()
        if let first = list["first"], (last == nil) == (size == nil) { throw first.error("needs either last or size") }
        prefix = try (first == nil && range == nil ? list.required("prefix") : list["prefix"])?.texts() ?? []
        kind = list["kind"] == nil && list["add"] == nil ? nil : try list.required("kind").text()
        holder = try list.required("holder").text()
        territory = list["territory"] == nil && list["codes"] == nil ? nil : try list.required("territory").text()
        for (name, digits) in kind == nil ? [] : try list.required("add").members() {
            added[name.listKey] =
                digits.value == ""
                ? "" : try digits.one(#"must be digits, or """#) { $0.utf8.allSatisfy(FieldText.isDigit) ? $0 : nil }
        }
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
