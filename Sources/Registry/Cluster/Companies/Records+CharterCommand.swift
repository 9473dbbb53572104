import Numbering
import Wire

extension Records {
    func command(_ change: ChangeCharter.Change, _ request: RegistryRequest) -> Command<Charter> {
        Command(key: RegisterKeys.charter, decide: ChangeCharter(context: context(request), change: change).decide)
    }
}
