import Formats
import Numbering

/// Decides whether an unused column could change which number is meant, whose it is, whether it is in service, or when
/// it ports. A doubt about a list never quotes a cell, which could be a PIN.
struct ColumnJudge: Sendable {
    typealias Column = ColumnSurvey.Column

    static let customerFields: Set<String> = [
        NumberField.customer.name, CustomerColumns.Column.name.rawValue, CustomerColumns.Column.reference.rawValue,
    ]

    let use: TableUse
    let mapping: ColumnMapping
    /// The fields that are read from other columns.
    var fields: Set<String>
    let numbers: NumberColumns?
    let places: ColumnPlaces

    func doubt(about column: Column) -> ColumnDoubt? {
        guard column.cells.filled > 0, !column.blocks.repeatsHolder else { return nil }
        let tests: [(Column) -> ColumnDoubt?] =
            switch use {
            case .numberImport:
                [otherNumbers, namedStatus, states, publicField, endDate, carrier, mail, customer, hiddenStatus]
            case .migration: [otherNumbers, states, namedStatus, publicField, endDate, carrier, hiddenStatus]
            case .blocks: [namedStatus, states, endDate, partOfBlock, secondHolder, hiddenStatus]
            case .lookUp: [otherNumbers]
            case .order: [otherNumbers, selection]
            case .port, .portIn: [otherNumbers, portDate, selection, accounts]
            }
        return country(column) ?? tests.lazy.compactMap { $0(column) }.first
    }

    func doubt(_ column: Column, _ finding: String, remedy: String) -> ColumnDoubt {
        ColumnDoubt(at: column.place, column: column.label, finding, remedy: remedy)
    }

    func remedy(mappingTo field: String) -> String {
        guard use == .blocks else { return "map the column to \(field), or to ignore" }
        guard mapping.plan.has(.fixedNotation) else {
            return "name the column in the plan's layout, or map it to ignore"
        }
        if field == DisconnectDateColumn.target {
            return "remove the rows that have ended, and map the column to ignore"
        }
        return "map the column to \(field == StatusColumn.ownName ? "status" : field), or to ignore"
    }

    // MARK: - Which number

    private func otherNumbers(_ column: Column) -> ColumnDoubt? {
        guard let numbers, !places.isMapped(numbers.first) || mapping.isNumberGuessed else { return nil }
        let used = places.name(numbers.first)
        let (own, heading) = (ColumnHeading(used), column.heading)
        let isNamed = NumberColumns.numberNames.contains(heading.name)
        guard isNamed || !isOtherKind(heading, beside: own), column.cells.values.contains(where: isNumber) else {
            return nil
        }
        var doubt = doubt(column, "has telephone numbers too", remedy: remedy(mappingTo: "number"))
        if use.isList {
            let rule = "and \(column.label) both have telephone numbers: choose the column to use"
            doubt.error = FieldError(field: used, value: "", rule: rule)
        }
        doubt.isAboutNumbers = true
        return doubt
    }

    /// Whether a heading says that its numbers are something else, such as LRNs or callers.
    private func isOtherKind(_ heading: ColumnHeading, beside own: ColumnHeading) -> Bool {
        if NumberList.columnNames.contains(heading.name) || RoutingColumns.reads(heading.name) { return true }
        // In a list, a bare `Number` can be anything.
        if use.isList { return own.name != "number" && NumberHeading.isUnrelated(heading.name) }
        return NumberHeading.isUnrelated(heading.name) || heading.names(.contact)
            || heading.name == "btn" && !own.isAnyPhone
    }

    private func isNumber(_ cell: String) -> Bool {
        guard cell.utf8.count >= 8 else { return false }
        if CellWords.isTelephoneNumber(cell, in: mapping.plan) { return true }
        // The reader of a list may not know the country, and some countries have short numbers without a trunk prefix.
        let fewest = mapping.plan.has(.fixedNotation) ? (use.isList ? 10 : .max) : 8
        return cell.count(where: \.isNumber) >= fewest && NumberTexts.isNumber(cell)
            && InventoryTime.possibleDays(cell).isEmpty
    }

    /// A column such as `Port?` or `Action`, which may say that only some rows of a list are meant.
    private func selection(_ column: Column) -> ColumnDoubt? {
        let (cells, heading) = (column.cells, column.heading)
        guard cells.isMixed, !RoutingColumns.reads(heading.name), !heading.namesFeature,
            hasOutages(cells)
                || (cells.isSwitch || cells.isCoded && Int(heading.name) == nil)
                    && !heading.explains(cells, as: [.attribute, .customer, .carrier])
        else { return nil }
        return doubt(
            column,
            "may say that only some rows are meant",
            remedy: "remove the other rows, or ignore the column"
        )
    }

    // MARK: - Whose

    private func customer(_ column: Column) -> ColumnDoubt? {
        let (cells, heading) = (column.cells, column.heading)
        let read = fields.intersection(Self.customerFields)
        guard read.count < 2, !read.contains(NumberField.customer.name), !cells.isSwitch, cells.days.isEmpty else {
            return nil
        }
        let isAccount = cells.isMostly { $0.contains(where: \.isNumber) && !$0.contains(" ") }
        let field = (isAccount ? CustomerColumns.Column.reference : .name).rawValue
        // New customers would be named after their account numbers, unless that is what the user asked for.
        let reference = CustomerColumns.Column.reference.rawValue
        let lacksNames =
            read == [reference] && !mapping.columns.values.contains(reference.listKey)
            && !places.header.columns.contains { $0.listKey == reference.listKey }
        let isMissed = mapping.addsCustomers && (read.isEmpty || lacksNames)
        let isPossible = isMissed && !heading.names(.attribute, .feature, .carrier, .contact) && heading.status == nil
        let isLikely = heading.namesCustomer || isPossible && cells.hasNames
        guard !read.contains(field), isLikely || isPossible && cells.hasLabels && !cells.isCoded else { return nil }
        let remedy =
            mapping.addsCustomers
            ? remedy(mappingTo: field) : "let the import add customers, or " + remedy(mappingTo: "customer")
        return doubt(column, "may say who the customers are", remedy: remedy)
    }

    /// Warnings about ports go to a customer's address, so one must not go unread by accident.
    private func mail(_ column: Column) -> ColumnDoubt? {
        let field = CustomerColumns.Column.mail.rawValue
        guard mapping.addsCustomers, !fields.isDisjoint(with: Self.customerFields), !fields.contains(field),
            column.cells.isMostly({ !$0.contains(":") && MailAddress($0) != nil })
        else { return nil }
        return doubt(column, "may have the customers' email addresses", remedy: remedy(mappingTo: field))
    }

    private func carrier(_ column: Column) -> ColumnDoubt? {
        guard !fields.contains(NumberField.ocn.name), column.cells.words.count > 1, column.heading.isAbout(.carrier)
        else { return nil }
        return doubt(column, "may say that the numbers have different carriers", remedy: remedy(mappingTo: "ocn"))
    }

    private func accounts(_ column: Column) -> ColumnDoubt? {
        let (cells, heading) = (column.cells, column.heading)
        guard cells.words.count > 1, !RoutingColumns.reads(heading.name), Int(heading.name) == nil, cells.days.isEmpty,
            heading.namesCustomer || cells.hasNames && !heading.names(.attribute, .carrier, .contact)
        else { return nil }
        let way =
            if case .portIn = use { "head it Account Number or Account Name" } else {
                "port each account with a list of its own"
            }
        let remedy = way + ", or ignore the column"
        return doubt(column, "may say that the numbers belong to several accounts", remedy: remedy)
    }

    private func publicField(_ column: Column) -> ColumnDoubt? {
        mapping.customFields.active.first { $0.name.listKey == column.heading.name && !fields.contains($0.key) }.map {
            doubt(column, "has the name of a field that others can see", remedy: remedy(mappingTo: $0.key))
        }
    }

    // MARK: - When

    private func portDate(_ column: Column) -> ColumnDoubt? {
        let due: String?
        let way: String
        switch use {
        case .port(let given): (due, way) = (given, "enter the due date yourself, with one list for each date")
        case .portIn(let given): (due, way) = (given, "head it Port Date")
        default: return nil
        }
        let (heading, days) = (column.heading, column.cells.days)
        let isNamed = heading.isAbout(.portDay) && !heading.names(.feature, .attribute)
        let isAhead = days.joined().contains { day in mapping.now.map { day > $0 } ?? true }
        let dueDays = due.map(InventoryTime.possibleDays) ?? []
        if days.isEmpty {
            guard isNamed, heading.name.hasAny(of: ["date"]), due == nil else { return nil }
        } else {
            guard isNamed || isAhead, !days.allSatisfy({ $0.contains(where: dueDays.contains) }) else { return nil }
        }
        guard isNamed || !heading.names(.otherDeadline) else { return nil }
        let remedy = way + ", or ignore the column"
        return doubt(column, "may say when the numbers are to port", remedy: remedy)
    }
}
