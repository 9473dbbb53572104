import Foundation
import Node
import Testing

struct ThreadPolicyTests {
    @Test("Checking whether priorities can be raised does not change them")
    func priorities() {
        let process = __priority_which_t(PRIO_PROCESS.rawValue)
        let before = getpriority(process, 0)
        _ = ThreadPolicy.mayRaisePriorities
        #expect(getpriority(process, 0) == before)
    }
}
