/// A queue on a ring: append at the end, take from the front, both in constant time on average.
package struct FIFO<Element> {
    /// Its size is a power of two.
    private var ring: [Element?] = []
    private var head = 0
    package private(set) var count = 0

    /// A larger ring is given back when it runs empty.
    private static var keptSize: Int { 1 << 13 }

    package init() {}

    package var isEmpty: Bool { count == 0 }
    package var first: Element? { isEmpty ? nil : ring[head] }

    /// - Parameter index: Counted from the front.
    package subscript(index: Int) -> Element {
        get {
            guard index < count, let element = ring[place(index)] else { preconditionFailure("behind the queue's end") }
            return element
        }
        set {
            precondition(index < count, "behind the queue's end")
            ring[place(index)] = newValue
        }
    }

    package mutating func append(_ element: consuming Element) {
        if count == ring.count { grow() }
        ring[place(count)] = .some(consume element)
        count += 1
    }

    package mutating func popFirst() -> Element? {
        guard count > 0 else { return nil }
        let element = ring[head].take()
        count -= 1
        // From the start again where it can: that part is in the processor's cache.
        head = count == 0 ? 0 : place(1)
        if count == 0, ring.count > Self.keptSize { ring = [] }
        return element
    }

    private func place(_ index: Int) -> Int { (head + index) & (ring.count - 1) }

    private mutating func grow() {
        var larger = [Element?](repeating: nil, count: max(1, 2 * ring.count))
        for index in 0..<count { larger[index] = ring[place(index)].take() }
        ring = larger
        head = 0
    }
}
