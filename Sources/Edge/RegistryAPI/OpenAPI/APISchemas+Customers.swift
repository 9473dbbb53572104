import Numbering
import Registry

extension APISchemas {
    static let customerSchemas: [(name: String, schema: String)] = [
        (
            "Customer",
            """
            {"type": "object", "required": ["id", "ocn", "name", "reference", "contact", "version"], "properties": {
                "id": {"type": "string"}, "ocn": \(ocnText), "name": {"type": "string"}, "reference": \(optionalText),
                "contact": \(contact), "version": \(version), "updatedAt": \(time)}}
            """
        ),
        ("CustomerPage", page("Customer")),
        (
            "CustomerDraft",
            """
            {"type": "object", "additionalProperties": false, "required": ["name"], "properties": {
                "name": {"type": "string"}, \(details)}}
            """
        ),
        (
            "CustomerChange",
            """
            {"type": "object", "additionalProperties": false, "properties": {"name": \(optionalText), \(details)}}
            """
        ),
        (
            "CustomerPINRequest",
            """
            {"type": "object", "additionalProperties": false, "properties": {
                "numbers": {"type": ["array", "null"], "maxItems": \(RegistryLimits().customerPINSize),
                    "items": {"type": "string"}, "description": "Defaults to all of the customer's numbers."}}}
            """
        ),
        (
            "CustomerPIN",
            """
            {"type": "object", "required": ["pin", "expires_at", "counts", "without"], "properties": {
                "pin": {"type": ["string", "null"], "description": "Shown only once."},
                "kind": \(choice(PortingPIN.Kind.self)), "expires_at": \(time),
                "counts": {"type": "object", "additionalProperties": \(count)},
                "without": {"type": "array", "description": "Numbers that did not get the PIN, with reasons.",
                    "items": {"type": "object", "required": ["number", "outcome"]}}}}
            """
        ),
        (
            "CustomerPorts",
            """
            {"type": "object", "required": ["items", "numberCount", "lockedCount", "isComplete"], "properties": {
                "items": {"type": "array", "items": {"$ref": "#/components/schemas/CustomerPort"}},
                "numberCount": \(count), "lockedCount": \(count),
                "isComplete": {"type": "boolean",
                    "description": "False if only the first \(RegistryLimits().customerPINSize) numbers were examined."}}}
            """
        ),
        (
            "CustomerPort",
            """
            {"type": "object",
                "description": "The customer's numbers in one port order, or its single ports to one carrier.",
                "required": ["id", "gaining", "company", "count", "approvedCount", "dueAt", "canStop", "numbers"],
                "properties": {
                "id": {"type": "string"}, "gaining": \(ocnText), "company": \(optionalText),
                "count": \(count), "approvedCount": \(count), "dueAt": \(time),
                "canStop": {"type": "boolean", "description": "False from a minute before an order's due date."},
                "numbers": {"type": "array", "items": \(numberText)}}}
            """
        ),
        (
            "CustomerPortStop",
            """
            {"type": "object", "additionalProperties": false, "properties": {
                "port": {"type": ["string", "null"], "description": "The ID of a pending port. Omit it to stop all."}}}
            """
        ),
        (
            "CustomerActionReport",
            """
            {"type": "object", "required": ["id", "counts", "failures"], "properties": {
                "id": {"type": "string", "description": "The request's idempotency key."},
                "counts": {"type": "object", "additionalProperties": \(count)},
                "failures": {"type": "array", "description": "The numbers that did not succeed, with reasons.",
                    "items": {"type": "object", "required": ["number", "outcome"]}}}}
            """
        ),
    ]

    private static let details = #""reference": \#(optionalText), "contact": \#(contact)"#

    private static let contact = """
        {"type": ["object", "null"], "required": ["name"], "additionalProperties": false, "properties": {
            "name": {"type": "string"}, "mail": \(optionalText), "telephone": \(optionalText)}}
        """
}
