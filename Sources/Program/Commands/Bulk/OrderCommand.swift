import ArgumentParser

/// `e164 order`.
struct OrderCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "order",
        abstract: "Allocate, update or release numbers in bulk, and follow or undo jobs.",
        subcommands: [OrderPlace.self, OrderList.self, OrderShow.self, OrderCancel.self, OrderUndo.self]
    )
}
