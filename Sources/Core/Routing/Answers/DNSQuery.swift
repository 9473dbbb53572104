/// The parts of a DNS query that an authoritative server needs.
///
/// Source: RFC 1035, section 4.1; RFC 6891 for EDNS.
struct DNSQuery {
    static let headerLength = 12
    /// The maximum length of a name, both in a message and as text with a trailing dot.
    static let longestName = 255
    /// The type of the record that carries EDNS.
    static let optionType: UInt16 = 41

    /// The contents of the query's OPT record.
    struct EDNS {
        let payloadSize: Int
        let version: UInt8
        let wantsDNSSEC: Bool
    }

    /// The offset at which the question ends.
    private(set) var questionEnd = Self.headerLength
    private(set) var type: UInt16 = 0
    private(set) var recordClass: UInt16 = 0
    /// Set even if the message is malformed elsewhere, because an error response without an OPT record would tell the
    /// client that the server has no EDNS. Source: RFC 6891, section 7.
    private(set) var edns: EDNS?
    /// Whether the message has one question and well-formed records. If not, only `edns` has a meaning.
    private(set) var isWellFormed = false

    /// The length of the name as `writeName` writes it.
    var nameLength: Int { questionEnd - Self.headerLength - 5 }

    /// Parses a message that has a whole header.
    init(_ message: UnsafeRawBufferPointer) {
        let questionCount = message.integer(at: 4)
        for index in 0..<questionCount {
            guard let fields = Self.endOfName(at: questionEnd, in: message, allowsPointer: index > 0),
                fields + 4 <= message.count
            else { return }
            questionEnd = fields + 4
            type = message.integer(at: fields)
            recordClass = message.integer(at: fields + 2)
        }
        let firstAdditional = Int(message.integer(at: 6)) + Int(message.integer(at: 8))
        var place = questionEnd
        for index in 0..<(firstAdditional + Int(message.integer(at: 10))) {
            guard let fields = Self.endOfName(at: place, in: message, allowsPointer: true), fields + 10 <= message.count
            else { return }
            if message.integer(at: fields) == Self.optionType {
                guard edns == nil, index >= firstAdditional, fields == place + 1 else { return }
                edns = EDNS(
                    payloadSize: Int(message.integer(at: fields + 2)),
                    version: message[fields + 5],
                    wantsDNSSEC: message[fields + 6] & 0x80 != 0
                )
            }
            place = fields + 10 + Int(message.integer(at: fields + 8))
        }
        isWellFormed = questionCount == 1 && place == message.count
    }

    /// Writes the question's name as text with a trailing dot. The root's text is empty.
    func writeName(of message: UnsafeRawBufferPointer, to text: UnsafeMutableBufferPointer<UInt8>) {
        var labelEnd = Int(message[Self.headerLength])
        for index in 0..<nameLength {
            let byte = message[Self.headerLength + 1 + index]
            if index == labelEnd {
                text[index] = UInt8(ascii: ".")
                labelEnd += Int(byte) + 1
            } else {
                // A dot inside a label must not pass for a separator.
                text[index] = byte == UInt8(ascii: ".") ? 0 : byte
            }
        }
    }

    /// Returns the offset after a name. A compression pointer ends the name and is never followed.
    private static func endOfName(at start: Int, in message: UnsafeRawBufferPointer, allowsPointer: Bool) -> Int? {
        var place = start
        while place < message.count, place - start < longestName {
            switch message[place] {
            case 0: return place + 1
            case let length where length < 64: place += Int(length) + 1
            case 0xC0... where allowsPointer: return place + 2
            default: return nil
            }
        }
        return nil
    }
}

extension UnsafeRawBufferPointer {
    /// Reads two bytes in network order.
    func integer(at place: Int) -> UInt16 { UInt16(self[place]) << 8 | UInt16(self[place + 1]) }
}
