/// A whole HTTP/1.1 GET request without a body, after which the connection stays open. Source: RFC 9112.
package struct PlainRequest {
    /// The path and the query.
    package let target: String
    /// The request's length in bytes.
    package let length: Int

    /// Reads the request at the start of the bytes. Returns `nil` for anything else, including many valid requests.
    package init?(_ bytes: UnsafeRawBufferPointer) {
        var text = RequestText(bytes: bytes)
        guard text.skip("GET ") else { return nil }
        let target = text.take { $0 > 0x20 && $0 < 0x7F }
        guard target.first == UInt8(ascii: "/"), text.skip(" HTTP/1.1\r\n") else { return nil }
        while !text.skip("\r\n") {
            let name = text.take { ($0 | 0x20) &- 0x61 < 26 || $0 &- 0x30 < 10 || $0 == UInt8(ascii: "-") }
            guard !name.isEmpty, text.skip(": ") else { return nil }
            let value = text.take { $0 >= 0x20 && $0 < 0x7F }
            guard text.skip("\r\n"), !name.spells("content-length"), !name.spells("transfer-encoding"),
                !name.spells("expect"), !name.spells("e164-country"),
                !name.spells("connection") || value.spells("keep-alive")
            else { return nil }
        }
        self.target = String(decoding: target, as: UTF8.self)
        length = text.place
    }
}

extension UnsafeRawBufferPointer {
    /// Whether these printable bytes are a word of lowercase letters, digits and hyphens, ignoring case.
    fileprivate func spells(_ word: StaticString) -> Bool {
        count == word.utf8CodeUnitCount && indices.allSatisfy { self[$0] | 0x20 == word.utf8Start[$0] }
    }
}
