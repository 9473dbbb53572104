import Formats
import Hummingbird
import Numbering
import Registry

/// `/v1/numbers/{number}/...`: the moves of a number's life besides allocation and release.
struct LifeCycleController: Sendable {
    let records: Records
    let numbers: Numbers

    var routes: [Route] {
        [
            route("reserve", "Hold an available number for a carrier", body: "Reservation", answer: .created, reserve),
            route("reclaim", "Take a released number back while it rests", body: "ForCarrier", reclaim),
            route("suspend", "Take a number out of service", body: "Nothing", suspend),
            route("resume", "Put a number back into its holder's service", body: "Nothing", resume),
            route("lock", "Set locks on a number", body: "Locks", lock),
            route("unlock", "Lift locks of a number", body: "Locks", unlock),
            route(
                "intermediate",
                "Note that a number was passed on to another carrier",
                body: "Delegation",
                intermediate
            ),
            route(
                "administrative",
                "Take an available number into administrative use",
                body: "ForCarrier",
                administrative
            ),
            route("quarantine", "Hold a number back", body: "Nothing", quarantine),
        ]
    }

    private func route(
        _ verb: String,
        _ summary: String,
        body: String,
        answer status: HTTPResponse.Status = .ok,
        _ handle: @escaping @Sendable (APIRequest) async throws(Problem) -> Response
    ) -> Route {
        let operation = APIOperation(
            body: .json(body, isRequired: false),
            answers: [.json("Number", status)],
            problems: ProblemSets.holder + [.blockHeld, .blockChanging, .ocnUnknown, .ocnInactive, .areaCodeClosed],
            takesVersion: true,
            hasVersion: true
        )
        return Route(.post, "/v1/numbers/{number}/" + verb, .apiKey, summary, operation, handle: handle)
    }

    private var controller: NumberController { NumberController(records: records, numbers: numbers) }

    private func reserve(_ call: APIRequest) async throws(Problem) -> Response {
        let (number, command) = (try call.number(), try call.command())
        var body = try await call.bodyObject()
        let ocn = try body.ocn()
        let days = try body.integer("days", in: 1...ReserveNumber.maximumDays) ?? ReserveNumber.standardDays
        try body.finish()
        return try controller.response(await numbers.reserve(number, for: ocn, days: days, command), .created, command)
    }

    private func reclaim(_ call: APIRequest) async throws(Problem) -> Response {
        let (number, command) = (try call.number(), try call.command())
        var body = try await call.bodyObject()
        let ocn = try body.ocn()
        try body.finish()
        return try controller.response(await numbers.reclaim(number, for: ocn, command), .ok, command)
    }

    private func suspend(_ call: APIRequest) async throws(Problem) -> Response {
        let (number, command) = (try call.number(), try call.command())
        try await call.bodyObject().finish()
        return try controller.response(await numbers.suspend(number, command), .ok, command)
    }

    private func resume(_ call: APIRequest) async throws(Problem) -> Response {
        let (number, command) = (try call.number(), try call.command())
        try await call.bodyObject().finish()
        return try controller.response(await numbers.resume(number, command), .ok, command)
    }

    private func lock(_ call: APIRequest) async throws(Problem) -> Response {
        let (number, command) = (try call.number(), try call.command())
        let locks = try await locks(call)
        return try controller.response(await numbers.lock(number, locks, command), .ok, command)
    }

    private func unlock(_ call: APIRequest) async throws(Problem) -> Response {
        let (number, command) = (try call.number(), try call.command())
        let locks = try await locks(call)
        return try controller.response(await numbers.unlock(number, locks, command), .ok, command)
    }

    private func intermediate(_ call: APIRequest) async throws(Problem) -> Response {
        let (number, command) = (try call.number(), try call.command())
        var body = try await call.bodyObject()
        let delegate = try body.ocn(NumberField.altSPID.name)
        try body.finish()
        let answer = await numbers.setIntermediate(number, delegate: delegate, command)
        return try controller.response(answer, .ok, command)
    }

    private func administrative(_ call: APIRequest) async throws(Problem) -> Response {
        let (number, command) = (try call.number(), try call.command())
        var body = try await call.bodyObject()
        let ocn = try body.ocn()
        try body.finish()
        return try controller.response(await numbers.setAdministrative(number, for: ocn, command), .ok, command)
    }

    private func quarantine(_ call: APIRequest) async throws(Problem) -> Response {
        let (number, command) = (try call.number(), try call.command())
        try await call.bodyObject().finish()
        return try controller.response(await numbers.quarantine(number, command), .ok, command)
    }

    /// The locks that the body names; `nil` when it names none.
    private func locks(_ call: APIRequest) async throws(Problem) -> NumberLocks? {
        var body = try await call.bodyObject()
        let locks = try body.locks()
        try body.finish()
        return locks
    }
}
