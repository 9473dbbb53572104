/// What a row of an NPAC subscription download file says about a number, other than its carrier, LRN and activation
/// time.
package struct NPACChange: Hashable, Sendable {
    /// The row's download reason. The raw value is the code in the file.
    package enum Reason: String, Sendable {
        case new = "0"
        case deleted = "1"
        case modified = "2"
    }

    package var reason: Reason
    /// The NPAC's ID for the subscription version. Each port of a number creates a new version ID, but modifying a
    /// subscription version does not.
    package var versionID: String

    package init(_ reason: Reason, versionID: String = "") {
        self.reason = reason
        self.versionID = versionID
    }
}

extension Timestamp {
    /// Returns the time up to which an NPAC download file is current, or `nil` if the file's name contains no date.
    ///
    /// The file name has the form `NPANXX-NPANXX.CREATED.START.END`, with times in UTC as `DD-MM-YYYYhhmmss`. A file
    /// that has no time range uses all zeros and all nines for the start and the end.
    init?(npacFileName name: String) {
        let times = name.split(separator: ".").map(Self.init(npacFileTime:))
        guard let first = times.firstIndex(where: { $0 != nil }), let created = times[first] else { return nil }
        let end = times.dropFirst(first + 2).first ?? nil
        self = min(created, end ?? created)
    }

    private init?(npacFileTime text: Substring) {
        let bytes = Array(text.utf8)
        guard bytes.count == 16, bytes[2] == UInt8(ascii: "-"), bytes[5] == UInt8(ascii: "-") else { return nil }
        let part = { (range: Range<Int>) in String(decoding: bytes[range], as: UTF8.self) }
        self.init(
            typed: "\(part(6..<10))-\(part(3..<5))-\(part(0..<2))T\(part(10..<12)):\(part(12..<14)):\(part(14..<16))Z"
        )
    }
}
