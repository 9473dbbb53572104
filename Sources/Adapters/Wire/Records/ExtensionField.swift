import Numbering

/// The fields that sealing adds to a record (`proto/erasure.proto`). The decoders skip them, and the next version keeps them.
package enum ExtensionField: UInt32 {
    case sealedThrough = 1_002
    case address = 1_003
    case move = 1_004

    /// Returns 0 if the content lacks the field.
    package func number(in content: [UInt8]) -> UInt64 {
        content.withUnsafeBytes { source in
            var reader = ProtobufReader(source)
            while let tag = try? reader.tag() {
                if tag == .varint(rawValue) { return (try? reader.varint()) ?? 0 }
                guard (try? reader.skip(tag)) != nil else { break }
            }
            return 0
        }
    }

    /// Returns the text, which may be `SealedText`.
    package func text(in content: [UInt8]) -> String? { ProtobufReader.string(rawValue, in: content) }

    /// Replaces the field. The value 0 removes it.
    package func setting(_ number: UInt64, in content: [UInt8]) -> [UInt8] {
        replacing(in: content) { $0.varint(rawValue, number) }
    }

    package func setting(text: String?, in content: [UInt8]) -> [UInt8] {
        replacing(in: content) { $0.optionalString(rawValue, text) }
    }

    private func replacing(in content: [UInt8], _ write: (inout ProtobufWriter) -> Void) -> [UInt8] {
        var writer = ProtobufWriter(capacity: content.count + 64)
        writer.fields(ProtobufReader.fields(of: content) { $0 != rawValue })
        write(&writer)
        return writer.bytes
    }
}

extension ProtobufReader {
    /// Returns the encoded top-level fields with the wanted numbers. Reading stops at the first malformed byte.
    static func fields(of content: [UInt8], where isWanted: (UInt32) -> Bool) -> [UInt8] {
        content.withUnsafeBytes { source in
            var (reader, fields, start) = (ProtobufReader(source), [UInt8](), 0)
            while let tag = try? reader.tag(), (try? reader.skip(tag)) != nil {
                if isWanted(tag.field) { fields.append(contentsOf: reader.bytes(since: start)) }
                start = reader.position
            }
            return fields
        }
    }

    static func string(_ field: UInt32, in content: [UInt8]) -> String? {
        content.withUnsafeBytes { source in
            var reader = ProtobufReader(source)
            while let tag = try? reader.tag() {
                if tag == .bytes(field) { return try? reader.string() }
                guard (try? reader.skip(tag)) != nil else { break }
            }
            return nil
        }
    }
}
