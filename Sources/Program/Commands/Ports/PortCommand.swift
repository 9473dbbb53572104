import ArgumentParser

/// `e164 port`.
struct PortCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "port",
        abstract: "Port numbers between carriers (local number portability, LNP).",
        discussion: """
            With the subscriber's PIN, a number is ported either immediately or after a one-day hold period, during \
            which the subscriber can stop the port. Without a PIN, the gaining carrier sends a port request (LSR), \
            which the losing carrier must confirm (FOC) or reject by a deadline.

            Start every port with 'e164 port in', and see what needs your answer with 'e164 port queue'. The steps take a \
            number or an ID.
            """,
        subcommands: [
            PortInCommand.self, PortQueueCommand.self, PortPIN.self, PortCheck.self, PortTransfer.self,
            PortApprove.self, PortReject.self,
            PortRemarkCommand.self, PortCorrect.self, PortReschedule.self, PortNow.self,
            PortDispute.self, PortCancel.self, PortResubmit.self, PortRoutingCommand.self,
            PortShow.self, PortReverse.self, PortReversalCommand.self,
        ]
    )
}
