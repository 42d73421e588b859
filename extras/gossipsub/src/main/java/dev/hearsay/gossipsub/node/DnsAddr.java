package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.Multiaddr;
import dev.hearsay.gossipsub.PeerId;
import dev.hearsay.node.text.ControlCharacters;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A {@code /dnsaddr} address. It stands for those in the TXT records of {@code _dnsaddr.NAME}, which may be of this
 * kind again.
 *
 * @param name a checked host name
 * @param peer if not null, only this peer's addresses count
 */
record DnsAddr(String name, @Nullable PeerId peer) {
    private static final String PREFIX = "/dnsaddr/";
    private static final String KEY = "dnsaddr=";
    private static final Pattern FORM =
            Pattern.compile("(?i)/dnsaddr/([a-z0-9_][a-z0-9_.-]{0,243})(?:/(?:p2p|ipfs)/(\\w+))?/?");

    /** Names that one address leads to, and addresses that it yields. The rest is left out. */
    private static final int MAX_ENTRIES = 32;

    /** Returns null if the text is another kind of address, and throws if it is a malformed one of this kind. */
    static @Nullable DnsAddr parse(String text) {
        String address = text.strip();
        if (!address.regionMatches(true, 0, PREFIX, 0, PREFIX.length())) {
            return null;
        }
        Matcher parts = FORM.matcher(address);
        if (!parts.matches()) {
            throw new IllegalArgumentException("\"" + ControlCharacters.escapeToAscii(address)
                    + "\" is not a usable address: write it as /dnsaddr/example.org, without a port;"
                    + " only /p2p/PEER_ID may follow");
        }
        return new DnsAddr(
                parts.group(1).toLowerCase(Locale.ROOT), parts.group(2) == null ? null : PeerId.parse(parts.group(2)));
    }

    /** Finds the TCP addresses that this one stands for, and fails if there is none. On the loop. */
    void lookUp(Host host, Reply<List<Multiaddr>> reply) {
        new Lookup(host, this, reply).ask(0);
    }

    @Override
    public String toString() {
        return PREFIX + name + (peer == null ? "" : "/p2p/" + peer);
    }

    private boolean admits(@Nullable PeerId other) {
        return peer == null || peer.equals(other);
    }

    private static final class Lookup {
        private final Host host;
        private final Reply<List<Multiaddr>> reply;
        private final List<DnsAddr> names = new ArrayList<>();
        private final List<Multiaddr> found = new ArrayList<>();
        private String failure = "its TXT records name no matching TCP address";

        Lookup(Host host, DnsAddr first, Reply<List<Multiaddr>> reply) {
            this.host = host;
            this.reply = reply;
            names.add(first);
        }

        void ask(int index) {
            if (index < names.size()) {
                DnsAddr asked = names.get(index);
                host.lookUpText(
                        "_dnsaddr." + asked.name,
                        Reply.of(
                                texts -> {
                                    texts.stream()
                                            .filter(text -> text.startsWith(KEY))
                                            .forEach(text -> add(asked, text.substring(KEY.length())));
                                    ask(index + 1);
                                },
                                cause -> {
                                    failure = "no TXT records for _dnsaddr." + asked.name + ": " + cause;
                                    ask(index + 1);
                                }));
            } else if (found.isEmpty()) {
                reply.failed(failure);
            } else {
                reply.done(found);
            }
        }

        private void add(DnsAddr source, String text) {
            try {
                DnsAddr nested = parse(text);
                if (nested == null) {
                    Multiaddr address = Multiaddr.parse(text);
                    if (source.admits(address.peerId().orElse(null)) && found.size() < MAX_ENTRIES) {
                        found.add(address);
                    }
                } else if (source.admits(nested.peer) && !names.contains(nested) && names.size() < MAX_ENTRIES) {
                    names.add(nested);
                }
            } catch (IllegalArgumentException otherTransport) {
                // Such records also list QUIC and WebSocket addresses.
            }
        }
    }
}
