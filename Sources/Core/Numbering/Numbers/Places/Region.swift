/// A US state or territory, or a Canadian province or territory.
package struct Region: Hashable, Sendable {
    /// The postal abbreviation, such as `NY`.
    package let code: String
    package let name: String

    /// Finds a region by its abbreviation or its name, in any case. `Washington State` is accepted too.
    package init?(_ text: some StringProtocol) {
        let words = text.lowercased().split(whereSeparator: \.isWhitespace)
        let name = (words.last == "state" ? words.dropLast() : words[...]).joined(separator: " ")
        guard let region = Self.byText[name] else { return nil }
        self = region
    }

    private init(code: String, name: String) {
        self.code = code
        self.name = name
    }

    private static let byText: [String: Region] = {
        var regions: [String: Region] = [:]
        for entry in list.split(separator: ",") {
            let region = Region(code: String(entry.prefix(2)), name: String(entry.dropFirst(3)))
            regions[region.code.lowercased()] = region
            regions[region.name.lowercased()] = region
        }
        return regions
    }()

    private static let list = """
        AL Alabama,AK Alaska,AZ Arizona,AR Arkansas,CA California,CO Colorado,CT Connecticut,DE Delaware,\
        DC District of Columbia,FL Florida,GA Georgia,HI Hawaii,ID Idaho,IL Illinois,IN Indiana,IA Iowa,KS Kansas,\
        KY Kentucky,LA Louisiana,ME Maine,MD Maryland,MA Massachusetts,MI Michigan,MN Minnesota,MS Mississippi,\
        MO Missouri,MT Montana,NE Nebraska,NV Nevada,NH New Hampshire,NJ New Jersey,NM New Mexico,NY New York,\
        NC North Carolina,ND North Dakota,OH Ohio,OK Oklahoma,OR Oregon,PA Pennsylvania,RI Rhode Island,\
        SC South Carolina,SD South Dakota,TN Tennessee,TX Texas,UT Utah,VT Vermont,VA Virginia,WA Washington,\
        WV West Virginia,WI Wisconsin,WY Wyoming,AS American Samoa,GU Guam,MP Northern Mariana Islands,\
        PR Puerto Rico,VI Virgin Islands,AB Alberta,BC British Columbia,MB Manitoba,NB New Brunswick,\
        NL Newfoundland and Labrador,NS Nova Scotia,NT Northwest Territories,NU Nunavut,ON Ontario,\
        PE Prince Edward Island,QC Quebec,SK Saskatchewan,YT Yukon
        """
}
