extension NumberingPlan {
    /// The North American Numbering Plan. It is built in, because earlier releases apply it without a record.
    package static let northAmerica = northAmerica(reserving: NumberingPolicy.standardReservedExchanges)

    /// The plans that are part of the program.
    package static let builtIn = [northAmerica]

    static func features(of code: UInt16) -> [PlanFeature] { code == 1 ? northAmericanFeatures : [] }

    private static let northAmericanFeatures = PlanFeature.allCases

    static func northAmerica(reserving exchanges: [UInt16]) -> NumberingPlan {
        let document: PlanValue = [
            "country": "US", "name": "North America", "code": "1", "trunkPrefix": "1", "timeZone": "America/New_York",
            "otherTimeZones": PlanValue(rows: areaCodeZones.split(separator: "\n")),
            "numbers": [
                ["prefix": "X", "digits": "10", "kind": "geographic"],
                ["prefix": areaCodes(in: .tollFree), "digits": "10", "kind": "tollFree"],
                ["prefix": areaCodes(in: .premium), "digits": "10", "kind": "premium"],
                [
                    "prefix": areaCodes(in: .personal, .canadianServices, .interexchange), "digits": "10",
                    "kind": "nongeographic",
                ],
            ],
            "withheld": .list(areaCodeRules + serviceRules + exchangeRules(reserving: exchanges)),
            "dialing": ["exitCodes": "011", "rewrites": [], "usual": "[2-9]XX[2-9]XXXXXX", "withoutTrunkPrefix": "X*"],
            "porting": ["unregistered": "false"],
            "blocks": ["sizes": ["1000", "10000"], "openPool": "true"],
            "holidays": [
                "01-01 nearest", "01 third mon", "02 third mon", "05 last mon", "06-19 nearest", "07-04 nearest",
                "09 first mon", "10 second mon", "11-11 nearest", "11 fourth thu", "12-25 nearest",
            ],
            "words": ["postalCode": "ZIP code"],
            "sources": ["47 CFR 52", "NANPA's reports", "ATIS-0300115", "5 U.S.C. 6103"],
        ]
        do throws(PlanError) {
            return try NumberingPlan(document)
        } catch {
            preconditionFailure("the built-in plan is invalid: \(error)")
        }
    }

    private static func areaCodes(in pools: AreaCodePool..., followedBy rest: String = "") -> PlanValue {
        .list((200...999).filter { pools.contains(AreaCodePool(areaCode: $0)) }.map { "\($0)\(rest)" })
    }

    private static func rule(
        _ rule: NumberingPlanRule,
        _ prefix: PlanValue,
        _ reason: String,
        unless exception: Withholding.Exception? = nil
    ) -> PlanValue {
        let unless = exception.map { [PlanValue.Member("unless", .text($0.rawValue))] } ?? []
        return .map(
            [.init("prefix", prefix), .init("rule", .text(rule.rawValue)), .init("reason", .text(reason))] + unless
        )
    }

    private static var areaCodeRules: [PlanValue] {
        [
            rule(.form, "[01]", "area code {1-3} starts with {1}, but must start with 2 to 9"),
            rule(.form, "XXX[01]", "central office code {4-6} starts with {4}, but must start with 2 to 9"),
            rule(
                .expansionCode,
                "X9X",
                "area code {1-3} has 9 as its second digit; such codes are reserved for future expansion"
            ),
            rule(.unassignableAreaCode, "X 11", "area code {1-3} is a service code"),
            rule(
                .unassignableAreaCode,
                ["37", "96"],
                "area code {1-3} is reserved by the Industry Numbering Committee"
            ),
            rule(.unassignableAreaCode, "555", "area code 555 is for directory assistance"),
            rule(.unassignableAreaCode, "950", "area code 950 is for carrier access"),
            rule(.unassignableAreaCode, "88[0-79]", "area code {1-3} is set aside for toll-free service"),
            rule(.serviceAreaCode, "710", "area code 710 belongs to the United States government"),
            rule(
                .areaCodeInService,
                "X",
                "area code {1-3} is not in service in this registry; if it is new, an administrator can add it "
                    + "or import NANPA's current NPA report",
                unless: .areaListed
            ),
            rule(.areaCodeInService, "X", "area code {1-3} is closed", unless: .areaOpen),
        ]
    }

    private static var serviceRules: [PlanValue] {
        [AreaCodePool.tollFree, .personal, .canadianServices, .interexchange, .premium, .easilyRecognisable].map {
            pool in
            rule(
                .serviceAreaCode,
                pool == .easilyRecognisable ? .list((0...9).map { "X\($0)\($0)" }) : areaCodes(in: pool),
                "area code {1-3} is in the \(pool.name) pool, but is not open as a non-geographic code",
                unless: .nongeographic
            )
        }
    }

    private static func exchangeRules(reserving exchanges: [UInt16]) -> [PlanValue] {
        let tollFree = "{1-3}-{4-6} is reserved in toll-free service"
        let reserved: [PlanValue] = exchanges.filter { $0 <= 999 }.map { "XXX\(threeDigits($0))" }
        return [
            rule(.tollFreeReserved, areaCodes(in: .tollFree, followedBy: "911"), tollFree),
            rule(.tollFreeReserved, ["833555", "844555", "855555", "866555", "877555", "888555"], tollFree),
            rule(.tollFreeReserved, "800555", tollFree, unless: .fictional),
            rule(
                .serviceExchange,
                "XXXX11",
                "central office code {4-6} is a service code and no carrier holds {1-3}-{4-6}",
                unless: .held
            ),
            rule(.reservedExchange, .list(reserved), "central office code {4-6} is reserved for special use"),
            rule(.fictionalExchange, "XXX555", "central office code 555 is never allocated", unless: .fictional),
            rule(
                .fictionalExchange,
                ["800555[1-9]", "8005550[02-9]", "80055501[0-8]", "800555019[0-8]"],
                "800-555-{7-10} is never allocated: only 800-555-0199 is reserved for fictional use"
            ),
            rule(
                .fictionalExchange,
                ["XXX555[1-9]", "XXX5550[02-9]"],
                "{1-3}-555-{7-10} is never allocated: only 555-0100 to 555-0199 are reserved for fictional use"
            ),
        ].filter { $0["prefix"] != [] }
    }
}
