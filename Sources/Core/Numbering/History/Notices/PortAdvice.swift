/// What a notice about a port tells one reader to do. The event has the facts, which are the same for everybody.
package struct PortAdvice: Hashable, Sendable {
    /// Times are written in the zone of the port's numbers.
    package enum Step: Hashable, Sendable {
        // For the losing carrier.
        case answer(by: String, PortSilence, mismatches: Int)
        case answerDate(by: String, agreed: String)
        case keepInService
        case disconnect
        /// After a new PIN or password.
        case askCustomer
        // For the gaining carrier.
        case awaitAnswer(by: String, PortSilence)
        case prepare
        case correct
        case resolveDispute(by: String)
        case testCalls
        // For either carrier.
        case answerReversal(by: String)
        case readRemark
        case nothing
        // For the subscriber or customer.
        case stopOnline(carrier: String)
        case stopThrough(carrier: String)
        case report(carrier: String)
    }

    /// A page of the console.
    package struct Link: Hashable, Sendable {
        /// The node at which the reader has to log in, or `nil` if any will do.
        package let origin: String?
        package let path: String

        package init(origin: String?, path: String) { (self.origin, self.path) = (origin, path) }
    }

    /// How early the gaining carrier can choose *Port now*.
    package enum EarlyStart: Hashable, Sendable {
        case from(String)
        case anyMoment
    }

    package let step: Step
    package let link: Link?
    package var earlyStart: EarlyStart?

    package init(_ step: Step, link: Link?) { (self.step, self.link) = (step, link) }
}
