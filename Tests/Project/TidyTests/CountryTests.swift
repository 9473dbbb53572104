import Foundation
import Testing

/// Which files may know about +1. All others ask the number's plan, so that they work in every country.
struct CountryTests {
    private static let allowed: [(reason: String, files: [String])] = [
        (
            "define the plan of +1, its numbers and its words",
            [
                "NumberingPlan+NorthAmerica", "NumberingPolicy", "NANPNumber", "AreaCode", "BlockPrefix",
                "BlockPrefix+Written", "FreeNumbers+Places",
            ]
        ),
        (
            "look up +1 numbers faster",
            ["BlockDirectory", "BlockHolders", "BlockView", "RouteTable", "ENUMName"]
        ),
        (
            "read numbers as people write them",
            [
                "NumberText", "DialedDigits", "NumberReader", "NumberRange",
            ]
        ),
        (
            "have North America's own formats, or a released name or format",
            [
                "NPACRecord", "InventoryImporter", "BlockRequestRecord", "RequestBlock",
                "Layouts+AreaCodes", "Layouts+BlockRequests", "AvailableCursor", "BenchSetup", "SampleRoutes",
                "FieldEdit", "RoutingNumber", "CountryBlockList", "ImportRun", "Imports",
                "Routes+Feed",
            ]
        ),
        (
            "rely on the plan of +1 having no record that could change",
            ["PutBlock", "PutCountry", "NumberClaim", "Numbers", "Numbers+Majority", "DemoDisplay"]
        ),
        ("apply the policy's holidays, which are only for +1", ["Records+Calendar"]),
    ]

    private static func knowsNorthAmerica(_ text: String) -> Bool {
        let words = [
            "isNorthAmerican", "isAbroad", "hasCountryCodeOne", ".nanp ", ".nanp.", ".nanp?", ".nanp,", ".nanp\n",
            "nanp:",
            "nanp == ", "NANP}}", ".northAmerica", "has(.builtIn)",
        ]
        return words.contains { text.has($0) }
            || ["ode == 1", "ode != 1"].filter(text.has).contains { test in
                text.components(separatedBy: test).dropFirst().contains { $0.first?.isNumber != true }
            }
    }

    @Test("Only the listed files ask whether a number is North American")
    func question() throws {
        let paths = Tree.files("Sources", ending: ".swift") + Tree.files("Sources", ending: ".mustache")
        let knowing = try paths.filter { Self.knowsNorthAmerica(try Tree.text($0)) }
        let names = knowing.map { String($0.split(separator: "/").last ?? "") }
        let allowed = Self.allowed.flatMap(\.files).map { $0 + ".swift" }
        #expect(Set(names).subtracting(allowed) == [], "Ask the plan instead: see PlanFeature.")
        #expect(Set(allowed).subtracting(names) == [], "Take these files off the list.")
    }
}
