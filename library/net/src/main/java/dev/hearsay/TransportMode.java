package dev.hearsay;

/** How a member reaches the others. It uses one port number in each mode. */
public enum TransportMode {
    /** Packets go over UDP and streams over TCP, as in memberlist and Serf. */
    UDP,

    /** Everything goes over TCP, with TLS if the member has certificates. It opens no UDP socket. */
    TCP,

    /**
     * The step between the two, for a running cluster. The member accepts both, and uses {@link #TCP} towards members that
     * do too. It still admits peers without a certificate.
     */
    MIXED
}
