/// Warnings for the operator that a node logs once at startup (safety rule 26).
public enum StartupWarnings {
    /// Returns the warnings that apply to this machine.
    public static func current() -> [String] {
        // If this file does not exist, assume that there is no swap.
        let swaps = (try? DurableFile.read("/proc/swaps")) ?? nil
        return warnings(swaps: swaps ?? "")
    }

    /// Returns the warnings for the text of `/proc/swaps`, which has a heading and then one line per active swap area.
    package static func warnings(swaps: String) -> [String] {
        guard swaps.split(separator: "\n").count > 1 else { return [] }
        return [
            """
            Swap is on. A node that is swapped out responds slowly and appears dead. Turn swap off (swapoff -a, \
            and remove it from /etc/fstab), or lock the node's memory.
            """
        ]
    }
}
