import Numbering

/// Finds the author's address in the text of a job or its summary, without decoding the rest.
enum JobAuthor {
    /// Returns `nil` if `replacement` returns no other address.
    static func rewriting(_ content: [UInt8], _ replacement: (MailAddress) -> MailAddress?) -> [UInt8]? {
        // The line is the second of a summary, and the third of a job.
        for line in content.split(separator: UInt8(ascii: "\n"), maxSplits: 3).prefix(3) {
            guard let parsed = JobLines(String(decoding: line, as: UTF8.self)),
                let name = ["job", "caller"].first(where: { parsed[$0] != nil }), var values = parsed[name],
                values.count >= 3
            else { continue }
            // An administrator's jobs are listed under its address.
            guard name == "job" || Role(rawValue: values[0])?.isForAllCarriers == false,
                let address = MailAddress(values[2]).flatMap(replacement)
            else { return nil }
            values[2] = address.text
            var written = JobLines()
            written.add(name, values)
            return content[..<line.startIndex] + written.text.utf8.dropLast() + content[line.endIndex...]
        }
        return nil
    }
}
