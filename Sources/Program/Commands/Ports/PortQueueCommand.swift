import ArgumentParser
import RegistryClient
import RegistryContract

/// `e164 port queue`.
struct PortQueueCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "queue",
        abstract: "List your port-ins and port-outs, with what needs you first.",
        discussion: """
            The column task says what you have to do by the deadline, and verdict says how a port-out compares with your \
            customers. Pass the id to commands such as 'e164 port show' and 'e164 port approve'.

            The list is read from a single node, so it may be slightly out of date.

            Examples:
              e164 port queue
              e164 port queue --view attention --format json
            """
    )

    private static let columns = [
        "id", "kind", "count", "gaining", "losing", "state", "task", "deadlineLocal", "verdict", "lastRemarkBy",
    ]

    @Option(
        help: ArgumentHelp(
            "The part to list: open, attention, waiting, scheduled, closed or all. [default: open]",
            valueName: "view"
        )
    )
    var view: String?

    @Option(help: ArgumentHelp("The carrier whose queue to list. Defaults to the API key's carrier.", valueName: "ocn"))
    var ocn: String?

    @Option(help: ArgumentHelp("List only port-ins (gaining) or port-outs (losing).", valueName: "side"))
    var side: String?

    @OptionGroup var list: PagedListOptions

    func run() async throws {
        try await list.client.run { client in
            let pages = client.v1.ports.queue.pages(limit: list.length.count(for: list.output)) {
                $0[text: \.view] = view
                $0[text: \.side] = side
                $0[text: \.ocn] = ocn
            }
            var isComplete = true
            try await RecordPrinter("id", columns: Self.columns, list.output).list(
                pages,
                noting: { isComplete = isComplete && $0.isComplete }
            )
            guard !isComplete else { return }
            throw ExitStatus.refused.error(
                "This is only a part of the queue, which changed too much meanwhile. Run the command again."
            )
        }
    }
}
