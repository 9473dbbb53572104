import Formats
import NIOCore
import Numbering
import RegistryContract

extension ClientRequest {
    /// Whether the request changes a number that the node will read in its home country.
    var writesNationalNumber: Bool {
        guard requestID != nil, !query.contains(where: { $0.name == "country" }) else { return false }
        let isInPath = zip((endpoint?.path ?? "").split(separator: "/"), path.split(separator: "/")).contains {
            $0 == "{number}" && !$1.contains("%2B") && !$1.contains("+")
        }
        return isInPath
            || numbersInJSON.contains {
                !$0.hasPrefix("+") && NumberText(anywhere: $0)?.hasCountryCode == false
            }
    }

    private var numbersInJSON: [String] {
        guard let body, body.contentType == "application/json",
            let json = try? JSONValue(parsing: Array(buffer: body.bytes))
        else { return [] }
        let listed = (json["numbers"]?.elements ?? []) + (json["items"]?.elements ?? [])
        return (listed.map { $0["number"] ?? $0 } + [json["number"], json["range"]?["first"]]).compactMap { $0?.string }
    }
}
