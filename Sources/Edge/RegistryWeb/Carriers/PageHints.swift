import Numbering

/// The examples and short labels that forms show for a country. Templates have them under `local.hint`.
enum PageHints {
    static func hints(code: UInt16, plan: NumberingPlan) -> [String: String] {
        if plan.has(.americanTerms) { return northAmerica }
        let number = "+\(code) …"
        return [
            "number": number, "typedNumber": number, "numberList": number, "lrn": number, "areaCode": "\(code)-…",
            "block": "+\(code) …xxx", "blockForm": "Block", "areaRouting": "\(code)-… +\(code)…",
            "postalLabel": plan.postalCodeWord.capitalizedFirst,
            "searchAdvice": "Try a number, a block or a carrier.", "blockList": "list its blocks.",
            "state": "", "importRows": "number,type,tags", "routingRow": "",
        ]
    }

    private static let northAmerica = [
        "number": "+12125550123", "typedNumber": "(212) 555-0123",
        "numberList": "212-555-0123\n212-555-0130 to 212-555-0139", "lrn": "+12125550000", "areaCode": "212",
        "block": "212-555-1", "blockForm": "NPA-NXX-X", "areaRouting": "917 +19175550000", "postalLabel": "ZIP",
        "searchAdvice": "Try a number such as (212) 555-0123, a carrier, a city, a ZIP code or an area code.",
        "blockList": "list CO codes such as 212-736 and thousands-blocks such as 212-736-1.", "state": "NY",
        "importRows": "number,cnam,type,location_zip\n+12125550123,JANE DOE,mobile,10025",
        "routingRow": "212-555-0123,212-555-0000,FRONT DESK",
    ]
}
