package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.DropReason;
import dev.hearsay.gossipsub.Multiaddr;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/**
 * Turns the DNS names among addresses into IP addresses. Those are then checked and dialed, so a name cannot pass the
 * {@link DialRule} with one answer and be dialed with another. Belongs to the loop.
 */
final class Names {
    /** Look-ups in progress, each of which blocks a worker. Further names are skipped until they are offered again. */
    private static final int MAX_LOOKUPS = 32;

    private final Context context;
    private int lookups;

    Names(Context context) {
        this.context = context;
    }

    /** Hands on the addresses in their order, with their peer ids. A name that does not resolve is a counted drop. */
    void resolve(List<Multiaddr> addresses, Consumer<List<Multiaddr>> then) {
        resolve(addresses.iterator(), new ArrayList<>(), then);
    }

    private void resolve(Iterator<Multiaddr> rest, List<Multiaddr> found, Consumer<List<Multiaddr>> then) {
        while (rest.hasNext()) {
            Multiaddr address = rest.next();
            if (!address.isName()) {
                found.add(address);
            } else if (lookups == MAX_LOOKUPS) {
                context.router.count(DropReason.NAME_NOT_RESOLVED);
            } else {
                lookups++;
                Consumer<List<Multiaddr>> goOn = ips -> {
                    lookups--;
                    ips.forEach(
                            ip -> found.add(address.peerId().map(ip::withPeerId).orElse(ip)));
                    resolve(rest, found, then);
                };
                context.host.resolve(address, Reply.of(goOn, cause -> {
                    context.router.count(DropReason.NAME_NOT_RESOLVED);
                    goOn.accept(List.of());
                }));
                return;
            }
        }
        then.accept(found);
    }
}
