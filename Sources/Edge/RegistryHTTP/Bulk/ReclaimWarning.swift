import Numbering
import RegistryContract

/// Says that a reclaim could not bring everything back, alike in the API and the console.
package struct ReclaimWarning: Sendable {
    package let text: String

    package init?(partlyRestored count: Int) {
        guard count > 0 else { return nil }
        text =
            "\(count) \(count == 1 ? "number" : "numbers") came back without erased data or without a removed customer. "
            + "Each number's history says which. Check the customer and the route."
    }

    package init?(_ record: NumberRecord) {
        guard record.isPartlyRestored, let source = record.provenance.source else { return nil }
        text = "The number was \(source). Check its customer and its route."
    }

    package var model: Model<API.Warning> { Model(code: "partly-restored", text) }
}
