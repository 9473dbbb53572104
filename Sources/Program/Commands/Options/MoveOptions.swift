import ArgumentParser
import RegistryClient
import RegistryContract

/// Options shared by commands that change one number's lifecycle state.
struct MoveOptions: ParsableArguments {
    @Argument(help: "The phone number, in any common format.")
    var number: String

    @OptionGroup var options: ChangeOptions

    /// Performs the transition and prints the number.
    func run<Body>(
        _ endpoint: KeyPath<NumberEndpoints, Endpoint<String, Body, API.Number>>,
        asking question: String? = nil,
        _ fill: (inout Model<Body>) -> Void = { _ in }
    ) async throws {
        try await options.run((\API.numbers).appending(path: endpoint), number, id: "number", asking: question, fill)
    }
}
