import Replication
import Synchronization

/// The views of one kind of register that were read lately, including those that don't exist. An acceptance drops its
/// register's entry before it is reported as durable.
final class HotRegisters: Sendable {
    private struct State {
        var views: [RegisterKey: ChosenVersion] = [:]
        /// By the prefix of their range. One bit each keeps them in the processor's cache.
        var absent: [RegisterKey: RangeMap] = [:]
        /// It grows with each batch that has such a register, so that no view from before that batch is kept after it.
        var edition: UInt64 = 0
    }

    /// About 20 MB and 3 MB.
    private static let mostViews: Int = 49_000
    private static let mostRanges: Int = 2_000

    private let kind: UInt8?
    private let state: Mutex<State> = Mutex(State())

    init(kind: UInt8?) { self.kind = kind }

    func view(of key: RegisterKey, orElse read: () -> ChosenVersion?) -> ChosenVersion? {
        guard key.kindByte == kind, let place = key.place else { return read() }
        let (isAbsent, known, edition): (Bool, ChosenVersion?, UInt64) = state.withLock { state in
            let isAbsent: Bool = state.absent[place.range.prefix]?.contains(place.index) == true
            return (isAbsent, isAbsent ? nil : state.views[key], state.edition)
        }
        guard !isAbsent, known == nil else { return known }
        let view: ChosenVersion? = read()
        // A pending version becomes chosen without a write.
        guard view?.isPending != true else { return view }
        state.withLock { state in
            guard state.edition == edition else { return }
            if state.views.count >= Self.mostViews { state.views.removeAll(keepingCapacity: true) }
            if state.absent.count >= Self.mostRanges { state.absent.removeAll() }
            guard view == nil else { return state.views[key] = view }
            state.absent[place.range.prefix, default: RangeMap()].insert(place.index)
        }
        return view
    }

    /// Takes writes that are in the database.
    func note(_ writes: [StoreWrite]) {
        var changed: [RegisterKey] = []
        for case .accept(let key, _, _, _) in writes where key.kindByte == kind { changed.append(key) }
        guard !changed.isEmpty else { return }
        state.withLock { state in
            state.edition += 1
            // Readers on both sides of the write can have left a register in both tables.
            for key in changed {
                state.views[key] = nil
                if let place = key.place { state.absent[place.range.prefix] = nil }
            }
        }
    }
}
