import FoundationEssentials

/// A file of certificates or of a key, whatever program saved it.
public enum PEMFile {
    private static let byteOrderMark: [UInt8] = [0xEF, 0xBB, 0xBF]

    /// With line ends that the TLS library knows, and without a byte order mark, behind which the TLS library overlooks the first certificate.
    public static func read(_ path: String) throws -> [UInt8] {
        guard let data = FileManager.default.contents(atPath: path) else {
            throw PeerTransportError(.unusableCredentials, "\(path) can't be read: check that it exists and is readable")
        }
        let bytes = Array(data.starts(with: byteOrderMark) ? data.dropFirst(byteOrderMark.count) : data)
        // Lines that end as on old Macs are one line to the library.
        return bytes.contains(0x0A) ? bytes : bytes.map { $0 == 0x0D ? 0x0A : $0 }
    }
}
