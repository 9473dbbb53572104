import ArgumentParser

/// The options of `e164 block import` that say how far a newer list may go.
struct NewerListOptions: ParsableArguments {
    @Flag(
        help: "Let a block change hands although its holder has numbers in service there. They stay with that carrier."
    )
    var moveInService = false

    @Option(
        help: ArgumentHelp(
            "Treat a holder as a known carrier's new name, such as 'Old Ltd=New Ltd'. Outside +1 only. Can be repeated.",
            valueName: "old=new"
        )
    )
    var rename: [String] = []

    @Option(
        help: ArgumentHelp(
            "Free the blocks that start with this prefix, such as +44 or 44-7, and are not in the list. Outside +1 only. Can be repeated.",
            valueName: "prefix"
        )
    )
    var freeOmitted: [String] = []
}
