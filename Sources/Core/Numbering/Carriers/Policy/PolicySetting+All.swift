extension PolicySetting {
    /// Every setting. The API, the CLI, the console and the history all derive from this list, so a new setting needs
    /// only an entry in a section and a row in `docs/reference/CONFIGURATION.md`.
    ///
    /// A setting that `node.yaml` can also specify has the name of its key.
    package static let all: [PolicySetting] = sections.flatMap(\.settings)

    /// The settings by subject.
    package static let sections: [(title: String, settings: [PolicySetting])] = [
        ("Porting", porting), ("Numbering", numbering), ("Logging in", logIn), ("Personal data", [retention]),
    ]

    private static let porting: [PolicySetting] = [
        .number(
            "porting.pinDays",
            \.porting.pinDays,
            1...30,
            "days",
            ("PIN lifetime", "Days for which a porting PIN is valid")
        ),
        .flag(
            "porting.chosenPINs",
            \.porting.allowsChosenPINs,
            ("Chosen PINs", "Users can choose their own porting PIN")
        ),
        .time(
            "porting.coolingHours",
            \.porting.cooling,
            0...168,
            ("Hold period", "Hours between a correct PIN and the port")
        ),
        .time(
            "porting.carefulCoolingHours",
            \.porting.carefulCooling,
            0...168,
            ("Hold period for higher-risk ports", "Hours between a correct PIN and a higher-risk port")
        ),
        .choice(
            "porting.silence",
            \.porting.silence,
            [(.approves, "Approve the port"), (.refuses, "Reject the port")],
            ("Unanswered port requests", "What a losing carrier's silence does to a port request")
        ),
        .number(
            "porting.reversalDays",
            \.porting.reversalDays,
            0...90,
            "days",
            ("Reversal period", "Days for which a completed port can be reversed")
        ),
        .dates(
            "porting.holidays",
            \.porting.holidays,
            ("Extra holidays", "Non-business days for +1 numbers, besides weekends and public holidays")
        ),
    ]

    private static let numbering: [PolicySetting] = [
        .limit(
            "policy.monthlyFromPool",
            \.numbering.monthlyFromPool,
            0...1_000_000_000,
            "numbers",
            ("Monthly allowance", "Numbers that a carrier can allocate from the open pool each month")
        ),
        .flag(
            "policy.routeByBlock",
            \.numbering.routesByBlock,
            ("Route by block", "Unused numbers are routed to their block's holder")
        ),
        .flag(
            "policy.fictionalNumbers",
            \.numbering.allowsFictionalNumbers,
            ("Fictional numbers", "Numbers that are set aside for fiction can be allocated")
        ),
        .number(
            "aging.residentialDays",
            \.numbering.aging.residentialDays,
            AgingPolicy.residentialRange,
            "days",
            ("Residential aging", "Residential aging period of a new area code, in days")
        ),
        .number(
            "aging.businessDays",
            \.numbering.aging.businessDays,
            AgingPolicy.businessRange,
            "days",
            ("Business aging", "Business aging period of a new area code, in days")
        ),
        homeCountry,
    ]

    package static let homeCountry = PolicySetting.country(
        "policy.homeCountry",
        \.numbering.homeCountry,
        ("Home country", "Country of numbers that are entered without a country code")
    )

    private static let logIn: [PolicySetting] = [
        .roles(
            "logIn.passkeysFor",
            \.sessions.passkeyRoles,
            ("Required passkeys", "Roles that must log in with a passkey")
        ),
        .time(
            "logIn.idleMinutes",
            \.sessions.idle,
            15...1_440,
            unit: ("minutes", 60_000),
            ("Idle timeout", "Minutes until an idle session ends")
        ),
        .time("logIn.sessionHours", \.sessions.absolute, 1...168, ("Session lifetime", "Hours until any session ends")),
    ]

    package static let retention = PolicySetting.limit(
        "erasure.afterDays",
        \.retentionDays,
        1...36_500,
        "days",
        ("Retention period", "Days until erasable personal data is erased automatically")
    )
}
