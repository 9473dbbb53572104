import ArgumentParser
import Numbering
import RegistryClient
import RegistryContract

/// The plan that `country add` or `country update` sends.
struct PlanSource: ParsableArguments {
    @Argument(help: "A country's two-letter code, such as GB, to use the program's own plan for it.")
    var country: String?

    @Option(help: ArgumentHelp("A plan file in YAML.", valueName: "file"))
    var file: String?

    @OptionGroup var encoding: EncodingOptions

    func validate() throws {
        guard country != nil || file != nil else { throw ValidationError("Specify a country, such as GB, or --file.") }
    }

    func plan() throws -> NumberingPlan {
        guard let file else { return try KnownPlans.plan(of: country ?? "") }
        let plan = try PlanFile.read(path: file, encoding: encoding.name)
        if let country, [plan].named(country) == nil {
            throw UsageProblem("\(file) is the plan of \(plan.country), not of \(country).")
        }
        return plan
    }
}

/// `e164 country add`.
struct CountryAdd: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "add",
        abstract: "Add a country's numbering plan.",
        discussion: """
            The program has plans for DE, FR, GB and MX, and for the French territories GF, GP, MQ, PM and RE. For any \
            other country, it makes a basic plan and says what is missing.

            A plan can be changed but not removed. Unless the plan has an open pool, carriers then get new numbers \
            in that country only from their own blocks.

            Examples:
              e164 country add GB
              e164 country add --file es.yaml
            """
    )

    @OptionGroup var source: PlanSource
    @OptionGroup var write: WriteOptions

    func run() async throws {
        try await write.run { client in
            let plan = try source.plan()
            try KnownPlans.checkCode(of: plan)
            do throws(ClientError) {
                let added = try await client.v1.countries.create(version: 0, id: write.request.id) {
                    $0.plan = plan.document
                }
                write.output.show(added)
            } catch {
                guard error.problem?.code == "version-mismatch" else { throw error }
                throw ExistingRecord(
                    description: "+\(plan.code) already has a plan. To change it, use e164 country update."
                )
            }
            if !write.output.quiet { advise(on: plan, beside: try await ClusterPlans(client)) }
        }
    }

    private func advise(on plan: NumberingPlan, beside plans: ClusterPlans) {
        if let regions = CallingCode.of(plan.code)?.regions, regions.count > 1 {
            Terminal.say(
                "This plan covers all of +\(plan.code), and any of \(regions.joined(separator: ", ")) can name it."
            )
        }
        let gaps = KnownPlans.gaps(in: plan)
        if !gaps.isEmpty {
            Terminal.say("Missing from this plan:\n" + gaps.map { "  " + $0 }.joined(separator: "\n"))
            Terminal.say(
                "To complete it, edit the output of `e164 country show \(plan.country)`, and run `e164 country update --file FILE`."
            )
        }
        if !plan.hasOpenPool {
            Terminal.say(
                "Carriers get +\(plan.code) numbers only from their blocks. Use `e164 block grant` or `e164 block import`."
            )
        }
        if let advice = plans.adviceOnTerritories(of: plan) { Terminal.say(advice) }
        Terminal.say(
            """
            The home country is still \(plans.home.country), so numbers without a country code are read as +\(plans.home.code). \
            To change that, run `e164 policy update homeCountry=\(plan.country)`.
            """
        )
    }
}

/// `e164 country update`.
struct CountryUpdate: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "update",
        abstract: "Replace a country's numbering plan.",
        discussion: """
            The new plan applies to new allocations, releases and ports. Carriers keep the numbers and blocks that \
            they have.

            Example:
              e164 country update --file gb.yaml
            """
    )

    @OptionGroup var source: PlanSource
    @OptionGroup var options: ChangeOptions

    func run() async throws {
        try await options.run { client in
            let plan = try source.plan()
            // A mistyped code must not add a country.
            let stored = try await client.v1.countries.show("\(plan.code)")
            // The plan may have been added under the letters of another region with its code.
            let document = source.file == nil ? plan.document.setting("country", .text(stored.country)) : plan.document
            options.output.show(try await options.send(client.v1.countries.create, ()) { $0.plan = document })
        }
    }
}

extension OutputOptions {
    /// Prints a country. Only JSON has room for its plan.
    fileprivate func show(_ country: Model<API.Country>) {
        var shown = country
        if format != .json { shown[json: \.plan] = nil }
        RecordPrinter("country", columns: CountryCommand.columns, self).show(shown)
    }
}
