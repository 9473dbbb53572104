import CExpat

/// Receives the elements and text of an XML document. Names have no namespace prefix.
protocol XMLDelegate: AnyObject {
    func start(_ name: String, _ attributes: XMLAttributes) throws
    func end(_ name: String) throws
    func text(_ bytes: UnsafeRawBufferPointer) throws
}

extension XMLDelegate {
    func end(_ name: String) {}
    func text(_ bytes: UnsafeRawBufferPointer) {}
}

/// The attributes of an element. They are valid only while the delegate is processing the start of that element.
struct XMLAttributes {
    /// Alternating names and values, followed by `nil`.
    fileprivate let list: UnsafeMutablePointer<UnsafePointer<CChar>?>?

    subscript(name: String) -> String? {
        var place = list
        while let pair = place, let key = pair[0], let value = pair[1] {
            if localName(key) == name { return String(cString: value) }
            place = pair + 2
        }
        return nil
    }

    func isTrue(_ name: String) -> Bool { self[name].map { $0 == "1" || $0 == "true" } ?? false }
}

/// A streaming XML parser, backed by Expat.
///
/// A document type declaration is rejected. Workbooks have none, and without one a document cannot define entities or
/// refer to other files.
final class XMLReader {
    /// The maximum nesting of elements. The parser's memory grows with the depth.
    private static let depthLimit = 100

    /// The number of elements that have started.
    private(set) var elementCount = 0

    private let parser = ExpatMemory.makeParser()
    private let memory = ExpatMemory()
    private let delegate: any XMLDelegate
    private var depth = 0
    /// The size of the chunks since the last callback. Expat buffers an unfinished tag, and scans it again each time.
    private var unfinishedSize = 0
    private var failure: (any Error)?

    init(_ delegate: any XMLDelegate) {
        self.delegate = delegate
        XML_SetUserData(parser, Unmanaged.passUnretained(self).toOpaque())
        XML_SetStartElementHandler(parser) { data, name, attributes in
            XMLReader.call(data) { reader in
                reader.depth += 1
                reader.elementCount += 1
                let limit = XMLReader.depthLimit
                guard reader.depth <= limit else { throw WorkbookProblem.tooDeep(limit: limit) }
                try reader.delegate.start(localName(name), XMLAttributes(list: attributes))
            }
        }
        XML_SetEndElementHandler(parser) { data, name in
            XMLReader.call(data) { reader in
                reader.depth -= 1
                try reader.delegate.end(localName(name))
            }
        }
        XML_SetCharacterDataHandler(parser) { data, text, count in
            XMLReader.call(data) { try $0.delegate.text(UnsafeRawBufferPointer(start: text, count: Int(count))) }
        }
        XML_SetStartDoctypeDeclHandler(parser) { data, _, _, _, _ in
            XMLReader.call(data) { _ in throw WorkbookProblem.damaged }
        }
    }

    deinit { XML_ParserFree(parser) }

    /// Parses the next chunk. Pass `nil` at the end of the document.
    func read(_ bytes: [UInt8]?) throws {
        unfinishedSize += bytes?.count ?? 0
        let status = (bytes ?? []).withUnsafeBytes { buffer in
            let start = buffer.baseAddress?.assumingMemoryBound(to: CChar.self)
            return memory.counting { XML_Parse(parser, start, Int32(buffer.count), bytes == nil ? 1 : 0) }
        }
        guard !memory.isExhausted else { throw WorkbookProblem.tooMuchMemory(limit: ExpatMemory.limit) }
        guard status == XML_STATUS_OK else { throw failure ?? WorkbookProblem.damaged }
        let limit = WorkbookBudget.tokenLimit
        guard unfinishedSize <= limit else { throw WorkbookProblem.tagTooLong(limit: limit) }
    }

    /// Runs a callback, and stops the parser at the first error, because errors can't pass through C.
    private static func call(_ data: UnsafeMutableRawPointer?, _ body: (XMLReader) throws -> Void) {
        guard let data else { return }
        let reader = Unmanaged<XMLReader>.fromOpaque(data).takeUnretainedValue()
        guard reader.failure == nil else { return }
        reader.unfinishedSize = 0
        do {
            try body(reader)
        } catch {
            reader.failure = error
            XML_StopParser(reader.parser, 0)
        }
    }
}

private func localName(_ name: UnsafePointer<CChar>?) -> String {
    guard var start = name else { return "" }
    var place = start
    while place.pointee != 0 {
        if place.pointee == 0x3A { start = place + 1 }
        place += 1
    }
    return String(cString: start)
}
