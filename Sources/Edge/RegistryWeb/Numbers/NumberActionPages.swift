import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/numbers/{number}/...`: the buttons on a number's page.
struct NumberActionPages: Sendable {
    let numbers: Numbers
    let accounts: Accounts

    /// The number page, which is shown again with the error if a form fails.
    let page: NumberPages

    private typealias Change = @Sendable (PageRequest, TelephoneNumber) async throws -> Versioned<NumberRecord>

    var handlers: [PageHandler] {
        [
            handler("allocate", .allocateNumber, "The number is yours.", allocate),
            handler("reserve", .reserveNumber, "Number reserved.") { request, number in
                let changes: NumberChanges = try await request.allocationChanges(only: [.customer], plan: nil)
                return try await numbers.reserve(number, for: request.ocn("ocn"), changes: changes, request.command())
            },
            handler("administrative", .setAdministrative, "Number marked as administrative.") { request, number in
                try await numbers.setAdministrative(number, for: request.ocn("ocn"), request.command())
            },
            handler("release", .releaseNumber, "Number released.") { request, number in
                try await numbers.release(number, request.command())
            },
            handler("suspend", .suspendNumber, "Number suspended.") { request, number in
                try await numbers.suspend(number, request.command())
            },
            handler("resume", .resumeNumber, "Service resumed.") { request, number in
                try await numbers.resume(number, request.command())
            },
            handler("reclaim", .reclaimNumber, "Number reclaimed.") { request, number in
                let known = try await numbers.show(number, consistency: .local, caller: request.caller)
                // A system administrator restores the number to its previous carrier.
                // The command refuses any other carrier, so a stale record can only cause a refusal.
                var holder: OCN?
                if case .held(let entry) = known, request.caller?.ocn == nil { holder = entry.record.ocn }
                return try await numbers.reclaim(number, for: holder, request.command())
            },
            handler("intermediate", .setIntermediate, "Number marked as intermediate.") { request, number in
                try await numbers.setIntermediate(number, delegate: request.ocn("alt_spid"), request.command())
            },
            handler("quarantine", .quarantineNumber, "Number quarantined.") { request, number in
                try await numbers.quarantine(number, request.command())
            },
            handler("lock", .lockNumber, "Port lock turned on.") { request, number in
                try await numbers.lock(number, nil, request.command())
            },
            handler("unlock", .unlockNumber, "Port lock turned off.") { request, number in
                try await numbers.unlock(number, nil, request.command())
            },
            PageHandler(.post, "/numbers/{number}/invite", .operation(.inviteSubscriber), handle: invite),
        ]
    }

    private func handler(
        _ verb: String,
        _ operation: Numbering.Operation,
        _ done: String,
        _ change: @escaping Change
    ) -> PageHandler {
        PageHandler(.post, "/numbers/{number}/" + verb, .operation(operation)) { request in
            let number = try request.number()
            let start = ContinuousClock.now
            return try await request.failing(on: page.showRefusal) {
                let entry = try await change(request, number)
                // A system administrator allocates numbers to carriers.
                let other = operation == .allocateNumber && request.caller?.ocn == nil ? entry.record.ocn : nil
                let text = other.map { "The number was allocated to \(request.site.company($0))".asSentence } ?? done
                let warning = ReclaimWarning(entry.record).map { " " + $0.text } ?? ""
                let notice = text + (operation == .reclaimNumber ? warning : "")
                return request.redirect("/numbers/\(number)", notice: notice, decided: entry.version, since: start)
            }
        }
    }

    private func allocate(_ request: PageRequest, _ number: TelephoneNumber) async throws -> Versioned<NumberRecord> {
        let changes = try await request.allocationChanges(plan: request.country.policy.plan(of: number))
        return try await numbers.allocate(number, to: request.ocn("ocn"), changes: changes, request.command())
    }

    /// Creates an access code for the subscriber, and shows it if no provider can deliver it.
    private func invite(_ request: PageRequest) async throws -> Response {
        let number = try request.number()
        return try await request.failing(on: page.show) {
            let issued = try await accounts.inviteSubscriber(of: number, request.command())
            return request.page(
                "code",
                title: "Invitation",
                CodeDisplay.make(
                    issued,
                    request.site,
                    back: "/numbers/\(number)",
                    for: request.site.configuration.national(number)
                )
            )
        }
    }
}

/// The template display for a one-time code, which is either displayed once or reported as sent.
enum CodeDisplay {
    static func make(_ issued: IssuedCode, _ site: Site, back: String, for name: String) -> Display {
        [
            "code": issued.code?.text ?? "", "isShown": issued.code != nil,
            "isDelivered": issued.isDelivered, "until": site.timeDisplay(issued.expiresAt),
            "back": back, "name": name,
        ]
    }
}
