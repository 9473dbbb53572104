import Formats
import HTTPTypes
import RegistryContract
import RegistryHTTP

extension Reply {
    /// Returns the members of `head`, followed by one member that is written by hand, such as a number record.
    init(
        _ head: Model<Output>,
        status: HTTPResponse.Status? = nil,
        version: UInt64? = nil,
        isReplay: Bool = false,
        ending name: StaticString,
        _ write: (inout JSONWriter) -> Void
    ) {
        self = .written(status: status, version: version, isReplay: isReplay) { writer in
            writer.beginObject()
            for member in head.json.members ?? [] {
                writer.name(member.name)
                writer.value(member.value)
            }
            writer.name(name)
            write(&writer)
            writer.endObject()
        }
    }
}
