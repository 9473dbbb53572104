import HTTPTypes
import Numbering
import NumberingLists
import Registry
import RegistryHTTP

/// A form that uploads a table.
enum TableForm {
    static let sizeLimit = 8 << 20

    /// What the form's menus say about the columns.
    static func mapping(_ request: PageRequest, columns field: String) throws(Explanation) -> ColumnMapping {
        do {
            var mapping = try ColumnMapping(columns: request.form.all(field).filter { !$0.isEmpty }, states: [])
            (mapping.plan, mapping.otherPlans) = (request.country.plan, request.country.policy.plans)
            mapping.now = request.now
            return mapping
        } catch {
            let advice = "Nothing was changed. Choose from the menus."
            throw Explanation(.unprocessableContent, "field", "A choice is not valid.", advice: advice)
        }
    }
}
