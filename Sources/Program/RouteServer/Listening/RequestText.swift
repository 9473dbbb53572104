/// Reads the bytes of a request from front to back.
struct RequestText {
    let bytes: UnsafeRawBufferPointer
    var place = 0

    mutating func skip(_ word: StaticString) -> Bool {
        let count = word.utf8CodeUnitCount
        guard count <= bytes.count - place, (0..<count).allSatisfy({ bytes[place + $0] == word.utf8Start[$0] })
        else { return false }
        place += count
        return true
    }

    mutating func take(while isTaken: (UInt8) -> Bool) -> UnsafeRawBufferPointer {
        let start = place
        while place < bytes.count, isTaken(bytes[place]) { place += 1 }
        return UnsafeRawBufferPointer(rebasing: bytes[start..<place])
    }
}
