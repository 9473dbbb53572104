import Foundation
import Glibc
import Storage

/// What a report says of the machine that it is written on.
public enum MachineExamination {
    public static var findings: [Finding] {
        let process = ProcessInfo.processInfo
        let memory = process.physicalMemory >> 20
        let text = "\(system), \(process.activeProcessorCount) processors, \(memory) MB of memory"
        return [.fine("program", "e164 \(NodeService.version)"), .fine("machine", text), clock]
            + StartupWarnings.current().map { .notable("swap", $0) }
    }

    /// As `Debian GNU/Linux 13 (trixie)`.
    private static var system: String {
        let lines = (try? String(contentsOfFile: "/etc/os-release", encoding: .utf8))?.split(separator: "\n") ?? []
        let name = lines.first { $0.hasPrefix("PRETTY_NAME=") }?.dropFirst("PRETTY_NAME=".count)
        return name.map { $0.filter { $0 != "\"" } } ?? ProcessInfo.processInfo.operatingSystemVersionString
    }

    private static var clock: Finding {
        switch isClockSynchronised {
        case true?: .fine("clock", "synchronized, according to the kernel")
        case false?:
            .notable(
                "clock",
                "not synchronized, according to the kernel",
                "Run an NTP client, such as systemd-timesyncd or chrony."
            )
        case nil: .notable("clock", "the kernel does not report whether the clock is synchronized")
        }
    }

    /// The kernel's account of the clock: adjtimex(2), which Swift's module of the C library leaves out. A `struct timex` of
    /// zeros asks and changes nothing; 5 stands for a clock that follows nobody.
    private static var isClockSynchronised: Bool? {
        guard let symbol = dlsym(nil, "adjtimex") else { return nil }
        let ask = unsafeBitCast(symbol, to: (@convention(c) (UnsafeMutableRawPointer) -> Int32).self)
        // It has 208 bytes.
        var words = [UInt64](repeating: 0, count: 64)
        let state = words.withUnsafeMutableBytes { bytes in bytes.baseAddress.map(ask) ?? -1 }
        return state < 0 ? nil : state != 5
    }
}
