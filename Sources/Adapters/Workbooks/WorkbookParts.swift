import Compression
import Formats

/// The XML files inside a workbook. All reads share one budget.
final class WorkbookParts<Source: ByteSource> {
    let budget: WorkbookBudget

    private let source: Source
    private let archive: ZipReader
    /// The files by lowercase name.
    private let files: [String: ZipReader.File]

    /// `sizeLimit` is the maximum size of a sheet as CSV, in bytes.
    init(_ source: Source, _ archive: ZipReader, sizeLimit: Int) {
        self.source = source
        self.archive = archive
        budget = WorkbookBudget(sizeLimit: sizeLimit, packedSize: source.size)
        files = Dictionary(archive.files.map { ($0.name.lowercased(), $0) }) { first, _ in first }
    }

    /// The size that a part declares, or 0 if the workbook lacks the part.
    func size(of name: String) -> Int { files[name.lowercased()]?.size ?? 0 }

    func contains(_ name: String) -> Bool { files[name.lowercased()] != nil }

    /// Parses a whole part, if the workbook has it.
    func read(_ name: String, into delegate: any XMLDelegate) throws {
        guard contains(name) else { return }
        let part = try open(name, into: delegate)
        while try part.advance() {}
    }

    /// Calls `body` for each element of a part, if the workbook has it.
    func elements(of name: String, _ body: @escaping (String, XMLAttributes) throws -> Void) throws {
        try read(name, into: Elements(body))
    }

    func open(_ name: String, into delegate: any XMLDelegate) throws -> Part {
        guard let file = files[name.lowercased()] else { throw WorkbookProblem.damaged }
        try budget.checkPart(file.size)
        let unpacker = try Unpacker(source, file: file, in: archive, sizeLimit: .max)
        return Part(budget: budget, unpacker: unpacker, reader: XMLReader(delegate))
    }

    /// A part that is parsed piece by piece.
    struct Part {
        fileprivate let budget: WorkbookBudget
        fileprivate let unpacker: Unpacker<Source>
        fileprivate let reader: XMLReader

        /// Parses the next piece. Returns `false` at the end of the part.
        func advance() throws -> Bool {
            guard !Reading.isAbandoned else { throw CancellationError() }
            guard !unpacker.isFinished else { return false }
            let bytes: [UInt8]?
            do { bytes = try unpacker.read() } catch UnpackingProblem.damagedArchive { throw WorkbookProblem.damaged }
            let before = reader.elementCount
            try reader.read(bytes)
            try budget.spend(bytes: bytes?.count ?? 0, elements: reader.elementCount - before)
            return bytes != nil
        }
    }

    private final class Elements: XMLDelegate {
        private let body: (String, XMLAttributes) throws -> Void

        init(_ body: @escaping (String, XMLAttributes) throws -> Void) { self.body = body }

        func start(_ name: String, _ attributes: XMLAttributes) throws { try body(name, attributes) }
    }
}
