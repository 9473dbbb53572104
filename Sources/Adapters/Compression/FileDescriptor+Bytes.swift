import SystemPackage

extension FileDescriptor {
    /// Reads as a `ByteSource` does.
    package func bytes(at offset: Int, count: Int) throws -> [UInt8] {
        try [UInt8](unsafeUninitializedCapacity: count) { buffer, filled in
            while filled < count {
                let room = UnsafeMutableRawBufferPointer(
                    rebasing: UnsafeMutableRawBufferPointer(buffer)[filled..<count]
                )
                let length: Int = try read(fromAbsoluteOffset: Int64(offset + filled), into: room)
                guard length > 0 else { break }
                filled += length
            }
        }
    }
}
