package dev.hearsay.gossipsub.node;

import dev.hearsay.gossipsub.MessageId;
import dev.hearsay.gossipsub.MessageIds;
import dev.hearsay.gossipsub.PeerMessage;
import dev.hearsay.gossipsub.router.IdFormat;

/**
 * The default ids of one implementation. A topic recognizes them, and still translates for neighbors of the others.
 *
 * @param format how they are spelled
 */
public record AuthorIds(IdFormat format) implements MessageIds {
    @Override
    public MessageId of(PeerMessage message) {
        return format.id(message.author().orElseThrow(), message.sequence().orElseThrow());
    }
}
