import Compression
import Formats
import Numbering
import NumberingLists

/// The unparsed phone numbers in a file, which is either a table of any length or a plain list.
package struct NumberFile {
    /// The maximum size of a plain list in bytes, enough for a few million numbers.
    package static let listLimit = 64 << 20

    private enum Source {
        case table(TableFile<NumberList>)
        case list(ArraySlice<String>)
    }

    private var source: Source

    package init(path: String) throws(FileProblem) {
        if let table = try? TableFile<NumberList>(path: path) {
            source = .table(table)
            return
        }
        let file = try FileSource(path: path)
        do {
            let unpacker = try Unpacker(file, sizeLimit: NumberFile.listLimit)
            var decoder = TextDecoder()
            var bytes: [UInt8] = []
            while let piece = try unpacker.read() { bytes += decoder.decode(piece) }
            bytes += decoder.finish()
            source = .list(NumberTexts.read(String(decoding: bytes, as: UTF8.self)).map(\.text)[...])
        } catch let problem as FileProblem {
            throw problem
        } catch {
            throw FileProblem("\(path): \(error)")
        }
    }

    /// Returns up to `count` more entries, or an empty array at the end.
    package mutating func next(atMost count: Int) throws -> [String] {
        switch source {
        case .list(let rest):
            source = .list(rest.dropFirst(count))
            return Array(rest.prefix(count))
        case .table(let table):
            var texts: [String] = []
            while texts.count < count, let record = try table.next() {
                if let found = NumberTexts.text(in: record, of: table.list) { texts.append(found.text) }
            }
            return texts
        }
    }
}
