import Numbering

extension Command<NumberRecord> {
    /// Makes a port lock warn of a port that stays pending. The warning rests on the record that the lock is decided on, so
    /// a simultaneous port is either refused or reported.
    func warningOfPendingPort(in records: Records) -> Command {
        guard let watch = RouteWatch.current else { return self }
        return Command(key: key) { [decide, now = records.now] current, version in
            let decision = decide(current, version)
            switch decision {
            case .refuse: break
            case .write(let record), .repeated(let record, _):
                guard let port = record.settled(at: now).port, port.isOpen else { break }
                let canDispute = port.disputeDeadline(records.calendar(of: record.number), at: now) != nil
                let kind: RouteWarning.Kind =
                    port.state == .requested ? .portToReject : canDispute ? .portToDispute : .portToCancel
                watch.note(RouteFindings(effects: [record.number: .init(cause: 0, warning: kind)]))
            }
            return decision
        }
    }
}
