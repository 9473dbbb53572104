import Formats
import RegistryHTTP

extension JSONWriter {
    mutating func degrees(_ name: StaticString, _ microdegrees: Int32?) {
        self.name(name)
        if let microdegrees { digits((Double(microdegrees) / 1e6).description) } else { null() }
    }
}
