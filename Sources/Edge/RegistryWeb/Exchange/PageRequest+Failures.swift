import Hummingbird
import Numbering
import Registry

/// Pages throw an `Explanation`, parsers a `Problem` or a `FieldError`, and services a `RequestFailure`. These helpers
/// handle them all, whereas `catch let explanation as Explanation` would miss most.
extension PageRequest {
    /// Explains an error, or throws it again if it is unexpected.
    func explanation(of error: any Error) throws -> Explanation {
        guard let explanation = Explanation(error, site: site) else { throw error }
        return explanation
    }

    /// Runs a form's action and shows any error on the form's page. An unknown outcome is left to the error page.
    func failing(
        on page: (PageRequest, Explanation) async throws -> Response,
        _ act: () async throws -> Response
    ) async throws -> Response {
        do {
            return try await act()
        } catch {
            guard let explanation = Explanation(error, site: site), !explanation.isUnknown else { throw error }
            return try await LocalFallback.allowing { try await page(self, explanation) }
        }
    }

    /// Calls a service, and words its refusal for `reader` and with times in `zone`.
    func explaining<Value>(
        reader: Caller? = nil,
        zone: CivilZone? = nil,
        _ call: () async throws -> Value
    ) async throws -> Value {
        do {
            return try await call()
        } catch {
            guard let explanation = Explanation(error, site: site, reader: reader, zone: zone) else { throw error }
            throw explanation
        }
    }

    /// Calls a service that adds a record by expecting version 0. `name` starts a sentence.
    func adding<Value>(_ name: String, _ call: () async throws -> Value) async throws -> Value {
        do {
            return try await call()
        } catch RequestFailure.rejected(.versionMismatch(let current)) {
            var explanation = Explanation(.versionMismatch(current: current), site: site)
            explanation.say("\(name) is already in the registry.", "Open it from the list to change it.")
            explanation.advice = "Nothing was changed."
            throw explanation
        }
    }
}
