import Numbering

/// What a single cell seems to say. That is enough to raise a doubt, but never to set a number's state.
enum CellWords {
    private static let yes: Set<String> = set(
        "ja j oui o si sí sì sim tak ano da да kyllä evet igen wahr vrai on x はい 是"
    )
    private static let no: Set<String> = set(
        "nein non não nao nee nej nei nie ne нет ei hayır nem falsch faux off いいえ 否"
    )
    private static let inService: Set<String> = set("aktiv actif activo activa ativo attivo actief aktywny активен")
    private static let down: Set<String> = set("dead down oos disc disco susp baja frei libre libero vrij wolny")
    private static let downParts: [String] = list(
        """
        inactiv deactiv disabled disconnect suspend terminated cancel deleted removed expired closed retired \
        decommission blocked portedout portedaway notin notactiv notused notworking nonworking noservice outofservice \
        unassigned unallocated offline ceased churned withdrawn revoked returned quarantin inaktiv gekündigt gesperrt \
        inactif résili resilié inativ cessat disattiv sospes opgezegd inactief nieaktywn отключ 解約
        """
    )
    /// The states and provinces, without `AS`, which is also the industry's status for an assigned number.
    private static let regions: Set<String> = set(
        """
        ab ak al ar az bc ca co ct dc de fl ga gu hi ia id il in ks ky la ma mb md me mi mn mo mp ms mt nb nc nd ne nh \
        nj nl nm ns nt nu nv ny oh ok on or pa pe pr qc ri sc sd sk tn tx ut va vi vt wa wi wv wy yt alabama alaska \
        arizona arkansas california colorado connecticut delaware districtofcolumbia florida georgia hawaii idaho \
        illinois indiana iowa kansas kentucky louisiana maine maryland massachusetts michigan minnesota mississippi \
        missouri montana nebraska nevada newhampshire newjersey newmexico newyork northcarolina northdakota ohio \
        oklahoma oregon pennsylvania puertorico rhodeisland southcarolina southdakota tennessee texas utah vermont \
        virginia washington westvirginia wisconsin wyoming
        """
    )
    private static let dittoMarks: Set<String> = [
        "\"", "''", "”", "“", "„", "〃", "-\"-", "^", "-do-", "ditto", "dito", "idem", "same", "same as above",
    ]
    private static let totals: Set<String> = set(
        "total totals grandtotal accounttotal customertotal summe zwischensumme"
    )

    static func list(_ words: String) -> [String] { words.split(separator: " ").map(String.init) }

    static func set(_ words: String) -> Set<String> { Set(list(words)) }

    /// Reads a yes, a no or a check mark.
    static func answer(_ cell: String) -> Bool? {
        if yes.contains(cell.listKey) || ["✓", "✔", "*"].contains(cell) { return true }
        return no.contains(cell.listKey) ? false : YesOrNo.read(cell)
    }

    static func isInService(_ cell: String) -> Bool {
        InventoryState(cell)?.isAssigned ?? inService.contains(cell.listKey)
    }

    /// Whether a cell means "not in service", perhaps without saying which state the number is in.
    static func isOutOfService(_ cell: String) -> Bool {
        let word = cell.listKey
        return down.contains(word) || word.hasAny(of: downParts)
    }

    /// Whether a cell is a name or a remark, as opposed to a number, a mistyped number or the `to` of a range.
    static func isWords(_ cell: String) -> Bool {
        cell.contains(where: \.isLetter) && cell.count(where: \.isNumber) < 7
            && !isVanityNumber(cell) && !NumberRange.words.contains(cell.lowercased())
    }

    private static func isVanityNumber(_ cell: String) -> Bool {
        cell.contains(where: \.isNumber) && !cell.contains(" ") && (try? NumberText(cell))?.digits.utf8.count ?? 0 >= 10
    }

    static func isRegion(_ cell: String) -> Bool { regions.contains(cell.listKey) }

    /// Whether a cell stands for the one above it. CSV reads two bare ditto marks as quotes around the rest of a line.
    static func isDitto(_ cell: String) -> Bool {
        if cell.utf8.first.map(",;\t\r\n".utf8.contains) == true { return cell.contains(where: \.isNewline) }
        return cell.utf8.count < 14 && cell.first?.isNumber == false && dittoMarks.contains(cell.lowercased())
    }

    /// Whether a cell labels a report's row of sums.
    static func isTotal(_ cell: String) -> Bool {
        let word = cell.listKey.filter(\.isLetter)
        return totals.contains(word) || word.hasPrefix("totalfor") || word.hasAny(of: ["subtotal"])
    }

    /// Whether a cell has a whole number, as opposed to an extension or an ID of eight digits or more.
    static func isTelephoneNumber(_ cell: String, in plan: NumberingPlan) -> Bool {
        if !plan.has(.fixedNotation), NumberTexts.hasTrunkPrefix(cell) { return true }
        guard NumberTexts.isNumber(cell), case .plain(let text) = DialPlanText(cell),
            let number = try? NumberText((try? NumberRange(text))?.first ?? text)
        else { return false }
        return number.hasCountryCode || number.digits.utf8.count == (number.digits.first == "1" ? 11 : 10)
    }
}
