import Paxos

/// Admission control. It decides only when a request starts, so it has no effect on safety.
extension Replica {
    mutating func admit(_ batch: Batch) {
        guard !batch.items.isEmpty else { return }
        if let refusing, !batch.isRead || refusing == .stopping {
            return refuse(batch.items.indices, of: batch, refusing)
        }
        guard isOpen else { return refuse(batch.items.indices, of: batch, whyNoQuorum) }
        let room = configuration.limits.requests - requestCount - bulk.count
        guard batch.items.count <= room || bulk.count == 0, bulk.admits(batch, base: delay.least) else {
            return refuse(batch.items.indices, of: batch, .overloaded)
        }
        bulk.add(batch, at: now)
    }

    mutating func startBulkWork() {
        guard isOpen else { return }
        expireBulkWork()
        while bulk.hasRoom, isOpen {
            let (batch, items, since) = bulk.takeSlice(at: now)
            let deadline = max(
                since.advanced(byMicroseconds: batch.timeout),
                now.advanced(byMicroseconds: min(batch.timeout, 3 * attemptTime))
            )
            for index in items {
                let (request, item) = (batch.first + UInt64(index), batch.items[index])
                if batch.isRead {
                    startRead(request, item.key, deadline: deadline)
                } else {
                    propose(Contest.Request(id: request, change: item.change, deadline: deadline), item.key)
                }
                receiveOwnMessages()
            }
            bulk.charge(cost(of: batch.items[items.upperBound - 1].key), to: batch)
        }
    }

    /// A batch outlives its timeout only while work keeps moving. Otherwise, another node may have taken its job over.
    mutating func expireBulkWork() {
        guard bulk.count > 0 else { return }
        let (isOpen, isOver) = (isOpen, refusing == .stopping || standing == .quarantined || !isMember)
        let isStuck = !isOpen || bulk.movedAt.advanced(byMicroseconds: 2 * attemptTime) <= now
        guard isOver || isStuck else { return }
        let expired = bulk.removeWaiting { [now] in isOver || $0.since.advanced(byMicroseconds: $0.batch.timeout) <= now
        }
        for entry in expired { refuse(entry.rest, of: entry.batch, refusing ?? (isOpen ? .overloaded : whyNoQuorum)) }
    }

    private mutating func refuse(_ items: Range<Int>, of batch: Batch, _ refusal: Outcome.Refusal) {
        for index in items {
            effects.endings.append(Effects.Ending(request: batch.first + UInt64(index), outcome: .refused(refusal)))
        }
    }

    /// First versions in a range share most of their bytes. Other requests carry a whole record in each phase.
    private mutating func cost(of key: RegisterKey) -> BulkQueue.Cost {
        switch contests.with(key, { $0.proposer.phase }) {
        case .idle: (1, 2)
        case .accepting(let state): (state.version.number == 1 ? 1 : 4, 1)
        case .preparing: (4, 2)
        case nil: (2, 1)
        }
    }
}
