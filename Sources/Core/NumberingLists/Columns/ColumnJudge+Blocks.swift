/// Whether an unused column of a regulator's list may change a block or its holder.
extension ColumnJudge {
    func partOfBlock(_ column: Column) -> ColumnDoubt? {
        guard column.blocks.narrowsBlocks else { return nil }
        return doubt(column, "may say that a row is about only a part of its block", remedy: remedy(mappingTo: "x"))
    }

    /// Another holder for only some blocks, as after a transfer.
    func secondHolder(_ column: Column) -> ColumnDoubt? {
        let (cells, heading) = (column.cells, column.heading)
        let isNamed = cells.hasNames && !heading.names(.attribute) || heading.isAbout(.carrier) && cells.days.isEmpty
        guard column.blocks.differsFromHolder || isNamed && cells.blanks >= cells.filled else { return nil }
        return doubt(column, "may name another holder for some blocks", remedy: remedy(mappingTo: "ocn"))
    }
}
