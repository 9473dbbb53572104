import Numbering

/// Whether an unused column may say that a row is not in service.
extension ColumnJudge {
    private var hasStatus: Bool { fields.contains(StatusColumn.ownName) }

    /// A column whose heading plainly names a status.
    func namedStatus(_ column: Column) -> ColumnDoubt? {
        if column.disagrees { return status(column) }
        guard !use.isList, !(use == .blocks && hasStatus), let kind = column.heading.status?.kind else {
            return nil
        }
        let telling = column.live.values.filter { !(state($0)?.isAssigned ?? isNeutral($0, kind)) }
        guard !telling.isEmpty else { return nil }
        if telling.contains(where: { state($0) != nil || isNegative($0, kind) }) {
            return status(column)
        }
        guard !hasStatus, use != .blocks || kind != .state && column.live.isMixed else { return nil }
        return status(column)
    }

    /// A column whose cells are states that we know, under any heading.
    func states(_ column: Column) -> ColumnDoubt? {
        let (cells, heading) = (column.cells, column.heading)
        guard !hasStatus || heading.name == StatusColumn.ownName else { return nil }
        let hasStates: Bool =
            cells.share { state($0) != nil } >= 0.5
            && (heading.suggestsStatus || !cells.values.allSatisfy(isOrdinaryWord))
        guard use == .migration else {
            return hasStates && cells.values.contains { state($0)?.isAssigned == false }
                ? status(column) : nil
        }
        let isRegion = heading.name.hasSuffix(StatusColumn.ownName) && cells.values.allSatisfy { isNeutral($0, .state) }
        return hasStates || !hasStatus && !isRegion && heading.suggestsStatus ? status(column) : nil
    }

    /// A column that divides the rows as a status would, in words that we may not know.
    func hiddenStatus(_ column: Column) -> ColumnDoubt? {
        let (cells, heading) = (column.live, column.heading)
        guard !hasStatus, !heading.namesFeature else { return nil }
        let isDivided =
            (cells.isSwitch || cells.isCoded) && !cells.values.allSatisfy(CellWords.isInService)
        return hasOutages(cells) || isDivided && !heading.explains(cells, as: [.attribute, .carrier])
            ? status(column) : nil
    }

    func endDate(_ column: Column) -> ColumnDoubt? {
        let (cells, heading) = (column.live, column.heading)
        guard !fields.contains(DisconnectDateColumn.target), !(use == .blocks && hasStatus) else { return nil }
        let days = cells.days.joined()
        let isPast = { (day: Timestamp) in mapping.now.map { day <= $0 } ?? true }
        let isDisconnection = heading.isAbout(.disconnection) && !heading.names(.attribute)
        let isOrdinary = heading.names(.ordinaryDay)
        if days.isEmpty {
            // The dates may be in a format that we don't know.
            guard isDisconnection,
                cells.values.contains(where: { $0.count(where: \.isNumber) > 3 && !InventoryTime.isNever($0) })
            else { return nil }
        } else if isDisconnection || heading.isAbout(.end) && (!isOrdinary || cells.hasOpenDates) {
            guard days.contains(where: isPast) || cells.isFull else { return nil }
        } else {
            guard !hasStatus, !isOrdinary, days.contains(where: isPast), cells.hasOpenDates || !days.allSatisfy(isPast)
            else { return nil }
        }
        return doubt(column, "may say when service ended", remedy: remedy(mappingTo: DisconnectDateColumn.target))
    }

    /// Whether a column of few values says that some rows are not in service.
    func hasOutages(_ cells: ColumnCells) -> Bool {
        guard cells.values.count <= 20 else { return false }
        return cells.values.contains(where: CellWords.isOutOfService)
            || cells.values.contains(where: CellWords.isInService) && !cells.values.allSatisfy(CellWords.isInService)
    }

    private func status(_ column: Column) -> ColumnDoubt {
        let finding = "may be the status of the " + (use == .blocks ? "rows" : "numbers")
        let isUnknown =
            use != .blocks && column.heading.status?.kind == .status && column.cells.share { state($0) != nil } == 0
        let advice = isUnknown ? "; to read it, map each of its values to a state too" : ""
        var doubt = doubt(column, finding, remedy: remedy(mappingTo: StatusColumn.ownName) + advice)
        doubt.isAboutStatus = use != .blocks
        return doubt
    }

    /// Whether a cell is no state, or one such as `internal` or `admin` that as often is a PBX's context or a user's role.
    private func isOrdinaryWord(_ cell: String) -> Bool {
        mapping.state(for: cell) == nil
            && (state(cell) == nil || ["internal", "admin", "official"].contains(cell.listKey))
    }

    private func state(_ cell: String) -> InventoryState? { InventoryState(mapping.state(for: cell) ?? cell) }

    /// Whether a cell that is not a state says nothing against the number being in service.
    private func isNeutral(_ cell: String, _ kind: ColumnHeading.Status) -> Bool {
        switch kind {
        case .status, .availability: false
        case .state: cell.utf8.count == 2 || CellWords.isRegion(cell)
        case .usage: cell.first?.isNumber == true
        case .flag(let inService): CellWords.answer(cell) != !inService
        }
    }

    private func isNegative(_ cell: String, _ kind: ColumnHeading.Status) -> Bool {
        if case .flag = kind { return true }
        return kind == .availability && YesOrNo.read(cell) == true || CellWords.isOutOfService(cell)
            || ["no", "n", "false", "0", "off"].contains(cell.listKey)
    }
}
