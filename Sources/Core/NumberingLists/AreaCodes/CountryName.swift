/// The countries of the North American Numbering Plan, as NANPA spells them.
enum CountryName {
    /// Returns the ISO 3166-1 code, or `nil` if the name is not recognized.
    static func code(of name: String) -> String? {
        codes[ColumnPlaces.plainName(name)]
    }

    private static let codes = [
        "anguilla": "AI", "antiguabarbuda": "AG", "antiguaandbarbuda": "AG", "bahamas": "BS", "barbados": "BB",
        "bermuda": "BM", "britishvirginislands": "VG", "canada": "CA", "caymanislands": "KY", "dominica": "DM",
        "dominicanrepublic": "DO", "grenada": "GD", "jamaica": "JM", "montserrat": "MS", "sintmaarten": "SX",
        "stkittsandnevis": "KN", "stlucia": "LC", "stvincentgrenadines": "VC", "stvincentandthegrenadines": "VC",
        "trinidadandtobago": "TT", "turkscaicosislands": "TC", "turksandcaicosislands": "TC", "usa": "US",
        "unitedstates": "US",
    ]
}
