import Formats
import NIOCore
import Numbering

extension JSONWriter {
    /// A copy of the output so far.
    package var buffer: ByteBuffer { ByteBuffer(bytes: output) }

    package mutating func member(_ name: StaticString, _ time: Timestamp?) {
        member(name, time?.description)
    }
}
