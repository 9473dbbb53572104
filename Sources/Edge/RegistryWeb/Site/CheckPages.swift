import Formats
import Hummingbird
import Numbering
import Registry
import RegistryHTTP

/// `/check`: validates a field with the registry's own rules, for the forms' scripts.
struct CheckPages: Sendable {
    let places: any PlaceDirectory

    var handlers: [PageHandler] {
        [PageHandler(.get, "/check", .anybody, handle: check)]
    }

    private func check(_ request: PageRequest) async throws -> Response {
        let name = request.query["field"] ?? ""
        let value = request.query["value"] ?? ""
        let (problem, hint) = await verdict(name, value, request)
        return request.json { writer in
            writer.beginObject()
            writer.member("problem", problem)
            writer.member("hint", hint)
            writer.endObject()
        }
    }

    /// A value's validation error, or a hint about it.
    private func verdict(_ name: String, _ value: String, _ request: PageRequest) async -> (
        problem: String?, hint: String?
    ) {
        guard !value.isEmpty else { return (nil, nil) }
        switch name {
        case "number":
            do {
                let number = try request.site.configuration.api.number(value)
                let isDoubtful = NationalReading([value], request)?.isDoubtful ?? false
                let country = isDoubtful ? ", read as " + request.country.home.title : ""
                let place = request.site.configuration.placeName(number).map { ", " + $0 } ?? ""
                return (nil, request.site.configuration.international(number) + place + country)
            } catch {
                return (error.detail, nil)
            }
        case "ocn", "alt_spid":
            guard let ocn = OCN(written: value) else { return ("Enter four digits or letters, such as 9104.", nil) }
            return await request.records.ocn(ocn).map { (nil, $0.record.company) } ?? (
                PageCountry.terms("No carrier has this OCN."), nil
            )
        case "contains":
            do {
                return (nil, try NumberPattern(contains: value).contains.map(\.description).joined())
            } catch {
                return (error.rule.capitalizedFirst + ".", nil)
            }
        default:
            let plan = request.query["country"].map(request.country.policy.plans.named) ?? request.country.home
            do throws(FieldError) {
                if let problem = try NumberChanges(
                    [name: value],
                    plan: plan,
                    fields: request.caller == nil ? [] : request.customFields
                ).problemForSwitches(replacing: nil) {
                    throw problem
                }
            } catch {
                return (error.rule.capitalizedFirst + ".", nil)
            }
            guard name == "location_zip", plan.has(.places) else { return (nil, nil) }
            return (nil, places.place(postalCode: value)?.text ?? "No location found for this postal code.")
        }
    }
}
