import ArgumentParser

/// `e164 port`.
struct PortCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "port",
        abstract: "Port numbers between carriers (local number portability, LNP).",
        discussion: """
            With the subscriber's PIN, a number ports immediately, or after a one-day hold period in which the \
            subscriber can stop it. Without a PIN, the gaining carrier sends a port request (LSR), and the losing \
            carrier has until a deadline to confirm (FOC) or reject it.
            """,
        subcommands: [
            PortPIN.self, PortCheck.self, PortRequest.self, PortHandOver.self, PortApprove.self, PortReject.self,
            PortDispute.self, PortCancel.self, PortRestore.self, PortResubmit.self, PortShow.self, PortList.self,
            PortOrderCommand.self,
        ]
    )

    /// The columns of port lists.
    static let columns = ["number", "state", "gaining", "losing", "hasPIN", "respondBy", "dueAt", "cause", "changedAt"]
}
