import Numbering
import Paxos
import Wire

/// Carries out the acts that a majority has approved.
struct Referee: Sendable {
    let records: Records
    let reversals: PortReversals
    let blocks: Blocks
    let ocns: OCNs
    let areaCodes: AreaCodes
    let countries: Countries
    let forks: Forks

    func make(_ act: RefereedAct, _ request: RegistryRequest) async throws(RequestFailure) {
        switch act {
        case .number(let number, let step, let company):
            let current = try await records.read(RegisterKeys.key(number), as: NumberRecord.self)?.settled(
                at: records.now
            )
            guard !isMade(in: current, request) else { return }
            try check("number", isWith: company, current?.ocn)
            try await take(step, on: number, current, request)
        case .block(let block, let change, let company):
            let (own, holder) = try await blocks.standing(of: block)
            // A retry finishes an interrupted split.
            if !isMade(in: own, request) { try check("block", isWith: company, holder) }
            _ = try await blocks.change(block, change, request)
        case .reverse(let subject, let cause, let portedAt):
            _ = try await reversals.request(subject, cause: cause, portedAt: portedAt, request)
        case .carrier(let ocn, let isActive):
            var draft = OCNDraft()
            draft.isActive = isActive
            _ = try await ocns.put(ocn, draft, mustExist: true, request)
        case .areaCode(let code, let draft): _ = try await areaCodes.put(code, draft, request)
        case .plan(let record): _ = try await countries.put(record.plan.document, request)
        case .addField(let field): _ = try await records.customFields.change(.add(field), request)
        case .updateField(let name, let choices, let help):
            _ = try await records.customFields.change(.update(name, choices: choices, help: help), request)
        case .removeField(let name): _ = try await records.customFields.change(.remove(name), request)
        case .resolveFork(let value):
            do throws(RequestFailure) {
                try await forks.resolve(keeping: value, request)
            } catch {
                // A resolved fork leaves nothing by which to recognize a retry.
                guard error.refusal == .notFound else { throw error }
                throw .invalid("fork", rule: "is resolved already; check the record")
            }
        }
    }

    private func take(
        _ step: RefereedAct.NumberStep,
        on number: TelephoneNumber,
        _ current: NumberRecord?,
        _ request: RegistryRequest
    ) async throws(RequestFailure) {
        let (ports, numbers) = (reversals.ports, reversals.ports.numbers)
        switch step {
        case .transfer(let ocn, let lrn):
            let routing = try await requesting { try PortRouting.Changes(routingNumber: lrn?.description) }
            _ = try await ports.handOver(number, to: ocn, routing: routing, request)
        case .lock(let locks): _ = try await numbers.lock(number, locks, request)
        case .unlock(let locks): _ = try await numbers.unlock(number, locks, request)
        case .quarantine: _ = try await numbers.quarantine(number, request)
        case .resume where current?.state == .quarantined: _ = try await numbers.resume(number, request)
        case .release where current?.state == .quarantined: _ = try await numbers.release(number, request)
        case .resume, .release:
            throw .invalid("number", rule: "is no longer quarantined")
        }
    }

    private func isMade(in record: (some RegistryRecord)?, _ request: RegistryRequest) -> Bool {
        record?.requests.entry(for: request.id, of: Requester(request.caller)) != nil
    }

    private func check(_ name: String, isWith company: String?, _ holder: OCN?) throws(RequestFailure) {
        guard let present = records.knownCharter?.company(of: holder), present != company else { return }
        throw .invalid(name, rule: "has gone to \(present) since the proposal")
    }
}
