/// The values of the zone's SOA record, and the TTLs of all records, in seconds.
public enum ENUMAuthority {
    /// The TTL of answers about numbers. Resolvers can keep returning a ported number's old route until this TTL
    /// expires. The same TTL applies to negative answers, because a free number can be allocated at any time.
    public static let numberLifetime: UInt32 = 10
    /// The TTL of the SOA and NS records.
    public static let zoneLifetime: UInt32 = 3_600
    /// The default name in the NS record. A name inside the zone would need an address record (RFC 1034, section
    /// 4.2.1), and a server doesn't know at which address its clients reach it.
    public static let defaultNameServer = "localhost"
    /// The first label of the SOA record's mailbox.
    public static let mailbox = "hostmaster"
    /// The SOA record's serial, refresh, retry, expire and minimum fields. The serial is constant because the zone is
    /// never transferred.
    public static let counters: [UInt32] = [1, 3_600, 600, 604_800, numberLifetime]
}
