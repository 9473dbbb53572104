import Numbering
import Places
import Testing

struct PlaceAreaCodeTests {
    let table = PlaceTable()

    @Test("Well-known postal codes have their own area code, not that of the nearest center")
    func postalCodes() {
        let expected: [String: UInt16] = [
            "90210": 310, "90024": 310, "90291": 310, "90401": 310, "90012": 213, "91601": 818, "91101": 626,
            "90802": 562, "10025": 212, "10001": 212, "10004": 212, "11201": 718, "10451": 718, "10301": 718,
            "11354": 718, "11530": 516, "60601": 312, "60657": 773, "60637": 773, "60201": 847, "02134": 617,
            "02139": 617, "98101": 206, "98004": 425, "94103": 415, "94301": 650, "95014": 408, "94704": 510,
            "33139": 305, "77002": 713, "75201": 214, "75024": 972, "76102": 817, "30303": 404, "20500": 202,
            "22201": 703, "92101": 619, "92037": 858, "19103": 215, "48201": 313, "55401": 612, "55101": 651,
            "80202": 303, "85251": 480, "96813": 808, "07302": 201, "07102": 973, "06830": 203, "00901": 787,
            "M5V 2T6": 416, "K1A 0B1": 613, "V5K": 604,
        ]
        for (code, areaCode) in expected { #expect(table.place(postalCode: code)?.areaCodes == [areaCode], "\(code)") }
    }

    @Test(
        "A town has its main area code first, however its name is written",
        arguments: [
            ("Beverly Hills", 310), ("beverly hills ca", 310), ("New York", 212), ("Brooklyn", 718), ("Chicago", 312),
            ("St. Louis", 314), ("St Paul, Minnesota", 651), ("Ft. Worth", 817), ("Austin Texas", 512),
            ("Portland, ME", 207), ("Washington", 202), ("Toronto", 416), ("Santa Fe New Mexico", 505), ("Kent", 253),
        ] as [(String, UInt16)]
    )
    func towns(name: String, areaCode: UInt16) {
        #expect(table.places(named: name, limit: 1).first?.areaCodes.first == areaCode)
    }

    @Test("A town's CO codes are found although the two sources abbreviate differently")
    func exchanges() throws {
        let towns = ExchangeTowns { $0.digits.hasPrefix("131486") ? "St. Louis, MO" : "Missouri" }
        let town = try #require(table.place(postalCode: "63101"))
        #expect(towns.exchanges(of: town, in: 314) == Set(860...869))
        #expect(towns.exchanges(of: town, in: 636).isEmpty)
    }
}
