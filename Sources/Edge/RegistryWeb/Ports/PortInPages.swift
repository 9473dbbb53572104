import HTTPTypes
import Hummingbird
import Numbering
import NumberingLists
import Registry
import RegistryHTTP

/// `/ports/new`: ports one number or thousands, from any carriers, with or without PINs.
struct PortInPages: Sendable {
    let portOrders: PortOrders

    static let path = "/ports/new"

    var handlers: [PageHandler] {
        let access = PageHandler.Access.operation(.requestPort)
        return [
            PageHandler(.get, Self.path, access) { request in await page(request, PortInPINs(request)) },
            PageHandler(.post, Self.path, access, formLimit: PortStepPages.formLimit, handle: submit),
        ]
    }

    private func submit(_ request: PageRequest) async throws -> Response {
        let pins = await PortInPINs(request)
        return try await request.failing(on: { await page($0, pins, problem: $1) }) {
            let (form, command) = (try await PortInForm(request, pins), try request.command())
            var plan = try await request.explaining(reader: request.caller) {
                try await portOrders.portIns.check(form.portIn, command)
            }
            let fingerprint = form.fingerprint(request)
            // The preview's button is `checked`, or `rest` to leave out what is not portable.
            let confirms = ["checked", "rest"].contains(request.form["run"])
            let wasEdited = confirms && request.form["draft.checked"] != fingerprint
            let isWhole = form.list.unread.isEmpty && plan.obstacles.isEmpty
            let isSubmitted = confirms && !wasEdited && plan.canBePlaced && (isWhole || form.portIn.draft.leavesOut)
            if isSubmitted {
                plan = try await portOrders.portIns.place(plan, command)
                request.site.portQueue.noteChange(by: command.caller)
            }
            let shown = PortInDisplay(plan: plan, form: form, request: request)
            if let problem = shown.onlyProblem { return await page(request, pins, plan, problem: problem) }
            if isSubmitted, plan.groups.count == 1, plan.groups[0].isPlaced {
                return request.redirect(shown.path(of: plan.groups[0]), notice: shown.notice)
            }
            var display = shown.display(isSubmitted: isSubmitted)
            (display["wasEdited"], display["checked"]) = (wasEdited, fingerprint)
            return await page(request, pins, plan, display)
        }
    }

    private func page(
        _ request: PageRequest,
        _ pins: PortInPINs,
        _ plan: PortInPlan? = nil,
        _ more: Display = [:],
        problem: Explanation? = nil
    ) async -> Response {
        let own = request.caller?.role == .subscriber ? request.caller?.number : nil
        let number = own ?? request.query["number"].flatMap { try? request.site.configuration.api.number($0) }
        request.country.follow(number: number)
        let refused = (plan?.groups ?? []).filter(\.hasWrongPIN).compactMap(\.draft.pin)
        var display = PortInForm.display(request.form, request).merging(more) { $1 }
        display.merge(
            await pins.display(
                refused: refused,
                isCommonRefused: problem?.code == Refusal.wrongPIN(attemptsLeft: 0).code
            )
        ) { $1 }
        if let number { (display["csv"], display["hasNumber"]) = (number.description, true) }
        display["listColumns"] = request.listColumns(of: pins.list.text, after: problem)
        display["routingForm"] = PortRoutingForm(request: request).display(request.form)
        display["accounts"] = Self.accounts(plan, request)
        let title = request.caller?.role.isServed == true ? "Port to another carrier" : "Port in"
        return request.page("port-in", title: title, display, problem: problem)
    }

    /// Once there are several losing carriers, each has its own field for the account number.
    private static func accounts(_ plan: PortInPlan?, _ request: PageRequest) -> Display? {
        var accounts = PortInForm.accounts(request.form)
        let asked = (plan?.groups ?? []).filter { $0.draft.pin == nil && !$0.hasOwnAccount }.compactMap { group in
            group.losing.map { ($0, group.draft.details.accountNumber) }
        }
        if Set(asked.map(\.0)).count > 1
            || asked.contains(where: { $0.1 == nil && request.form["accountNumber"] != nil })
            || !accounts.isEmpty && !asked.isEmpty
        {
            accounts = Dictionary(asked) { $1 }
        }
        let fields = accounts.sorted { $0.key < $1.key }.map { ocn, text -> Display in
            [
                "name": PortInForm.accountPrefix + ocn.description, "company": request.site.company(ocn),
                "value": text ?? "",
            ]
        }
        return fields.isEmpty ? nil : ["fields": fields]
    }
}
