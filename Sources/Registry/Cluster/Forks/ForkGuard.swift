/// Keeps a forked record as it is until an administrator resolves the fork.
struct ForkGuard: WriteGuard {
    func restricting<Record>(_ commands: [Command<Record>], in records: Records) -> [Command<Record>] {
        records.forks.isEmpty ? commands : commands.map { records.forks.guarding($0) }
    }
}
