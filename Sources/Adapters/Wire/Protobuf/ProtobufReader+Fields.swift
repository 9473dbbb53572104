import Glibc

/// Finds and replaces single fields, without decoding the message.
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
        content.withUnsafeBytes { first(.bytes(field), in: $0) { try $0.string() } }
    }

    /// Reads the first top-level field with a tag. Returns `nil` if there is none before the first malformed byte.
    static func first<Value>(
        _ wanted: ProtobufTag,
        in source: UnsafeRawBufferPointer,
        _ read: (inout ProtobufReader) throws -> Value
    ) -> Value? {
        var reader = ProtobufReader(source)
        while let tag = try? reader.tag() {
            if tag == wanted { return try? read(&reader) }
            guard (try? reader.skip(tag)) != nil else { break }
        }
        return nil
    }

    /// Replaces the top-level fields for which `replacement`, which must read past each, returns others. It also gets the
    /// field's start. Returns `nil` if it returns none.
    static func splicing(
        _ source: UnsafeRawBufferPointer,
        _ replacement: (ProtobufTag, Int, inout ProtobufReader) throws(WireError) -> [UInt8]?
    ) throws(WireError) -> [UInt8]? {
        var (reader, result, start, copied) = (ProtobufReader(source), [UInt8](), 0, 0)
        while let tag = try reader.tag() {
            defer { start = reader.position }
            guard let fields = try replacement(tag, start, &reader) else { continue }
            result.reserveCapacity(source.count + 256)
            result.append(contentsOf: UnsafeRawBufferPointer(rebasing: source[copied..<start]))
            result.append(contentsOf: fields)
            copied = reader.position
        }
        guard copied > 0 else { return nil }
        result.append(contentsOf: UnsafeRawBufferPointer(rebasing: source[copied...]))
        return result
    }
}

extension UnsafeRawBufferPointer {
    /// Looks for a few bytes whose first is rare in records, quickly enough for every read.
    func has(_ bytes: [UInt8]) -> Bool {
        guard var position = baseAddress else { return false }
        let end: UnsafeRawPointer = position + count
        while let found = UnsafeRawPointer(memchr(position, Int32(bytes[0]), end - position)) {
            if end - found >= bytes.count, memcmp(found, bytes, bytes.count) == 0 { return true }
            position = found + 1
        }
        return false
    }
}
