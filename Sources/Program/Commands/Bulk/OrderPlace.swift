import ArgumentParser
import FileImport
import Formats
import Numbering
import NumberingLists
import RegistryClient
import RegistryContract

/// `e164 order place`.
struct OrderPlace: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "place",
        abstract: "Allocate, reserve, update, release or reclaim numbers in bulk.",
        discussion: """
            An order runs in the background if it has more than 10,000 numbers or selects its numbers with a filter. \
            The command shows a background order's progress, and pressing Ctrl-C stops the progress display but not \
            the order. If the node running an order fails, another node takes over the order.

            In a shared cluster, an administrator's filter, range or block covers only the carriers of its own \
            company. To change another carrier's numbers, name it with --ocn.

            Examples:
              e164 order place allocate --range +12127360000 --count 5000 --dry-run
              e164 order place allocate --count 50000 --area-code 212 --all-or-nothing
              e164 order place reserve --consecutive 20 --area-code 716 --set customer=BUF-2005
              e164 order place release --block 212-736-1 --yes
              e164 order place reclaim --released-by 7f0c2a31
              e164 order place suspend --state assigned --text overdue --dry-run
              e164 order place update --file numbers.csv --set type=mobile
              e164 order place update --tag fax --add-tag audit
            """
    )

    @Argument(help: "The operation: allocate, reserve, release, reclaim, update, lock, unlock, suspend or resume.")
    var operation: String

    @Option(
        help: ArgumentHelp("A range such as 2125550100-0199, or with --count, its first number.", valueName: "number")
    )
    var range: String?

    @Option(help: "How many numbers to include in the order.")
    var count: Int?

    @Option(help: ArgumentHelp("Like --count, but take consecutive numbers, all or nothing.", valueName: "count"))
    var consecutive: Int?

    @OptionGroup(title: "Search (with --count, without --range)") var search: SearchOptions

    @OptionGroup(title: "Select from inventory") var held: HeldNumbersOptions

    @Option(
        help: ArgumentHelp(
            "Read the numbers from this file, which can be a workbook, a table or a plain list.",
            valueName: "file"
        ),
        completion: .file()
    )
    var file: String?

    @OptionGroup var list: NumberFileOptions

    @Option(help: ArgumentHelp("The carrier to act for. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @OptionGroup var fields: FieldOptions
    @OptionGroup var tags: TagOptions
    @OptionGroup var customerChange: CustomerChangeOptions
    @OptionGroup(title: "With lock and unlock") var locks: LockOptions

    @Option(help: ArgumentHelp("How long to reserve the numbers. Defaults to 30 days.", valueName: "days"))
    var days: Int?

    @Flag(help: "Show what would happen without making changes.")
    var dryRun = false

    @Flag(help: "Allocate or reserve the numbers only if all of them are available.")
    var allOrNothing = false

    @Flag(help: "Run the order in the background even if it is small.")
    var job = false

    @OptionGroup var confirmation: Confirmation
    @OptionGroup var request: RequestOptions
    @OptionGroup(title: "Output") var output: OutputOptions
    @OptionGroup(title: "Cluster") var client: ClientOptions

    func validate() throws {
        guard OrderPlace.operations.contains(operation) else {
            throw ValidationError("The operation must be one of " + OrderPlace.operations.joined(separator: ", "))
        }
        guard consecutive == nil || (isTaking && count == nil && range == nil && file == nil) else {
            throw ValidationError(
                "--consecutive is only for `allocate` and `reserve`, without --count, --range or --file."
            )
        }
        if let range, count == nil, (try? NumberRange(range)) == nil {
            throw ValidationError("--range requires --count, unless it is a range such as 2125550100-0199.")
        }
        if range != nil || (count ?? consecutive) == nil { try search.requireNoCountry() }
        // Ignoring a filter would change more numbers than the user has selected.
        var unused = search.filters
        (unused[text: \.areaCode], unused[text: \.block]) = (
            nil, range == nil || isTaking ? nil : search.block
        )
        let isSearch = isTaking && range == nil && (count ?? consecutive) != nil
        guard isSearch || unused == Model() else {
            throw ValidationError(
                """
                These search options apply only to `allocate` and `reserve` with --count or --consecutive, and without --range. \
                To select held numbers by their digits, use --text.
                """
            )
        }
        guard file == nil || (range == nil && count == nil && !isByFilters && search.block == nil) else {
            throw ValidationError("--file can't be combined with other ways to select numbers.")
        }
        guard !isByFilters || (!isTaking && range == nil && count == nil) else {
            throw ValidationError(
                """
                --all, --state, --type, --text, --tag, --reference and --customer select numbers that a carrier \
                already holds, so they can't be used with --range, --count, `allocate` or `reserve`. \
                Only those two can combine --area-code with --count, and they take a customer as --set customer=ACCOUNT.
                """
            )
        }
        guard file != nil || isByFilters || range != nil || (count ?? consecutive) != nil || search.block != nil else {
            throw ValidationError(
                "Select numbers with --range and --count, --block, --file, or --count and a search option."
            )
        }
    }

    func run() async throws {
        try await client.run { client in
            let listed: [[String]]? = if let file { try await parts(ofFile: file, client) } else { nil }
            if !isTaking {
                let question: String? =
                    operation == "release" ? "Release these numbers? Their holders will lose them." : nil
                try await confirmation.review(question, isDryRun: dryRun) { try await losses(listed, client) }
            }
            if let listed { return try await placeList(listed, client) }
            let order = try order()
            let response = try await client.v1.orders.place(id: request.id) { $0 = order }
            try await OrderFollower(client: client, output: output, ocn: ocn).show(
                response,
                wanted: count ?? consecutive,
                isSearch: range == nil
            )
        }
    }

    private static let operations = API.Order.Operation.allCases.filter { $0 != .undo }.map(\.rawValue)

    private var isTaking: Bool { operation == "allocate" || operation == "reserve" }

    /// Whether the numbers are selected by filtering a carrier's inventory.
    private var isByFilters: Bool {
        switch operation {
        case "allocate", "reserve": held.isGiven
        // Releasing with `--block` alone means every number in the block, so it is not a filter.
        case "release": held.isGiven || search.areaCode != nil
        default: held.isGiven || search.areaCode != nil || search.block != nil
        }
    }

    /// The order without its selection of numbers.
    private func action() throws -> Model<API.Order> {
        let fields = try fields.members() + tags.members + customerChange.members
        return Model {
            $0[text: \.operation] = operation
            $0[text: \.ocn] = isByFilters ? nil : ocn
            $0[json: \.fields] = .object(fields)
            $0[json: \.locks] = locks.json
            if let days { $0.days = days }
            $0.dryRun = dryRun
            $0.allOrNothing = allOrNothing
            $0.job = job
        }
    }

    private func order() throws -> Model<API.Order> {
        var order = try action()
        switch (range, count ?? consecutive) {
        case (.some(let text), nil):
            let numbers = try NumberArguments.expanded([text])
            order.range = Model { ($0.first, $0.count) = (numbers[0], numbers.count) }
        case (.some(let first), .some(let count)):
            order.range = Model { ($0.first, $0.count) = (first, count) }
        case (nil, .some(let count)):
            order.matching = search.matching(count, isConsecutive: consecutive != nil)
        case (nil, nil) where isByFilters:
            var filters = held.filters
            filters[text: \.ocn] = ocn
            filters[text: \.areaCode] = search.areaCode
            filters[text: \.block] = search.block
            if held.all { filters.all = true }
            order.held = filters
        case (nil, nil):
            order[text: \.block] = search.block
        }
        return order
    }

    /// Reads a file's numbers as lists that each fit into one order.
    private func parts(ofFile path: String, _ client: RegistryClient) async throws -> [[String]] {
        var file = try await list.open(path, client)
        var parts: [[String]] = []
        while case let texts = try file.next(atMost: API.Order.maximumListed), !texts.isEmpty { parts.append(texts) }
        guard !parts.isEmpty else { throw UsageProblem("The file contains no phone numbers.") }
        guard !allOrNothing || parts.count == 1 else {
            throw UsageProblem("--all-or-nothing supports at most \(API.Order.maximumListed) numbers from a file.")
        }
        return parts
    }

    /// Asks a node what the order's numbers would lose. A background job has no preview, so its numbers go in parts.
    private func losses(_ listed: [[String]]?, _ client: RegistryClient) async throws -> [String] {
        var report = LossReport()
        func preview(_ select: (inout Model<API.Order>) -> Void) async throws {
            var part = try action()
            (part.dryRun, part.job) = (true, false)
            select(&part)
            report.add(try await client.v1.orders.place.preview((), id: request.id) { [part] in $0 = part })
        }
        let order = try order()
        if let listed {
            for texts in listed { try await preview { $0.numbers = texts } }
        } else if let filters = order.held {
            let ownCarriers = ocn == nil ? true : nil
            let pages = client.v1.numbers.list.pages { ($0.filters, $0.ownCarriers) = (filters, ownCarriers) }
            for try await page in pages where !page.items.isEmpty {
                try await preview { $0.numbers = page.items.compactMap { $0[text: \.number] } }
            }
        } else if let range = order.range, range.count > API.Order.maximumListed {
            // Only the node knows which country a national number is in.
            var probe = order
            (probe.dryRun, probe.job) = (true, false)
            probe.range = Model { ($0.first, $0.count) = (range.first, 1) }
            let named = try await client.v1.orders.place { [probe] in $0 = probe }.report?.results.first?.number
            let first = named.flatMap { TelephoneNumber(e164: $0) }
            for offset in stride(from: 0, to: range.count, by: API.Order.maximumListed) {
                guard let start = first?.advanced(by: offset) else { break }
                let count = min(API.Order.maximumListed, range.count - offset)
                try await preview { $0.range = Model { ($0.first, $0.count) = (start.description, count) } }
            }
        } else {
            try await preview { part in
                part = order
                (part.dryRun, part.job) = (true, false)
            }
        }
        return await report.lines(client)
    }

    /// Places a file's numbers as consecutive orders and prints the combined results.
    private func placeList(_ parts: [[String]], _ client: RegistryClient) async throws {
        let id = request.id ?? .random()
        var whole = Model<API.OrderReport> { $0.id = id.text }
        var results: [Model<API.OrderResult>] = []
        for (part, texts) in parts.enumerated() {
            var order = try action()
            order.numbers = texts
            let report = try await client.v1.orders.place(id: id.part(part)) { $0 = order }.report
            results += report?.results ?? []
            if whole.undo == nil, var undo = report?.undo {
                if undo.held == nil { undo.undoes = id.text } else { undo.held = Model { $0.releasedBy = id.text } }
                whole.undo = undo
            }
            if let warnings = report?.warnings { whole.warnings = (whole.warnings ?? []) + warnings }
        }
        whole.results = results
        try OrderPrinter(options: output).show(whole)
    }
}
