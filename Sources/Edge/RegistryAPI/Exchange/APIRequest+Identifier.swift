import Numbering
import RegistryContract
import RegistryHTTP

extension APIRequest {
    /// Returns the UUID in the path. `record` names the kind of record for the error message.
    func identifier(of record: String) throws(Problem) -> Identifier {
        try id(of: record) { Identifier(uuid: $0) }
    }

    /// Returns an ID of another type.
    func id<ID>(of record: String, _ parse: (String) -> ID?) throws(Problem) -> ID {
        guard let id = parse(try parameter("id")) else { throw Problem(.noSuchResource, "No \(record) has this ID.") }
        return id
    }
}
