import HTTPTypes
import Numbering
import Registry
import RegistryContract
import RegistryHTTP

/// Porting PINs: `/v1/numbers/{number}/pin`.
struct PINController: Controller {
    let registry: Registry

    private static let chosenPINWarning = """
        Every carrier's node stores the PIN's hash, so a node operator could crack a short PIN. A generated PIN \
        cannot be cracked.
        """

    var handlers: [Handler] {
        let api = API.v1.ports.pin
        return [
            Handler(api.read, read), Handler(api.status, status), Handler(api.create, create),
            Handler(api.remove, remove),
        ]
    }

    private func read(_ call: APIRequest) async throws -> Reply<API.Unparsed> {
        throw Problem(.forbidden, "The pin field is secret and is never returned.")
    }

    private func status(_ call: APIRequest) async throws -> Reply<API.PINStatus> {
        let status = try await ports.pinStatus(of: try call.number(), caller: try call.identifiedCaller())
        return Reply {
            $0.isSet = status.setAt != nil
            $0.kind = status.kind
            $0.setAt = status.setAt
            $0.expiresAt = status.expiresAt
            $0.failedAttempts = status.failedAttempts
            $0.lockedUntil = status.lockedUntil
            $0.mayChoose = status.mayChoose
        }
    }

    private func create(_ call: APIRequest, _ body: Model<API.PINRequest>) async throws -> Reply<API.PIN> {
        let (number, command) = (try call.number(), try call.command())
        guard (body.mode == .set) == (body.pin != nil) else {
            throw Problem.field("pin", body.mode == .set ? "is required in set mode" : "is only allowed in set mode")
        }
        let issued = try await ports.setPIN(of: number, chosen: try body.pin.map(PINText.init(asked:)), command)
        return Reply(isReplay: issued.isReplay) {
            $0.pin = issued.pin?.text
            $0.kind = issued.kind
            $0.expiresAt = issued.expiresAt
            $0.warning = Self.warning(issued)
            $0.coolingHours = Int(issued.cooling / 3_600_000)
        }
    }

    private static func warning(_ issued: IssuedPIN) -> String? {
        var sentences = issued.kind == .chosen ? [chosenPINWarning] : []
        if issued.cooling > 0 {
            let reason = issued.kind == .chosen ? "" : ", because a PIN or contact was changed recently"
            sentences.append("A port with this PIN is held for \(issued.cooling / 3_600_000) hours\(reason).")
        }
        return sentences.isEmpty ? nil : sentences.joined(separator: " ")
    }

    private func remove(_ call: APIRequest) async throws -> Reply<API.Number> {
        let (number, command) = (try call.number(), try call.command())
        return NumberController(registry: registry).reply(try await ports.clearPIN(of: number, command), command)
    }
}
