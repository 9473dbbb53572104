import Formats
import RegistryContract

/// Prints what the table of a port or an order has no room for: the remarks, and the other carrier's contacts.
enum PortConversationPrinter {
    static func show(_ remarks: [Model<API.PortRemark>]?, _ desk: [Model<API.CarrierContact>]?, _ output: OutputOptions)
    {
        guard output.format == .table, !output.quiet else { return }
        if let remarks {
            Terminal.say("Remarks:")
            RecordPrinter("at", columns: ["at", "by", "text"], output).show(list: remarks.map(\.json))
        }
        if let desk {
            Terminal.say("The other carrier's port desk:")
            RecordPrinter("name", columns: ["name", "mail", "telephone"], output).show(list: desk.map(\.json))
        }
    }
}
