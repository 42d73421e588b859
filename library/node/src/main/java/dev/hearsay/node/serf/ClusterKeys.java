package dev.hearsay.node.serf;

import static dev.hearsay.wire.KeyMessages.INSTALL;
import static dev.hearsay.wire.KeyMessages.LIST;
import static dev.hearsay.wire.KeyMessages.REMOVE;
import static dev.hearsay.wire.KeyMessages.USE;
import static java.util.Collections.emptyMap;
import static java.util.Collections.singletonMap;
import static java.util.Objects.requireNonNull;

import dev.hearsay.api.ClusterMember;
import dev.hearsay.api.IncomingQuery;
import dev.hearsay.api.KeyChangeException;
import dev.hearsay.api.KeyResult;
import dev.hearsay.api.KeyringStore;
import dev.hearsay.api.Keys;
import dev.hearsay.api.QueryListener;
import dev.hearsay.api.QueryResult;
import dev.hearsay.core.Bytes;
import dev.hearsay.core.query.Question;
import dev.hearsay.core.query.Replies;
import dev.hearsay.node.callback.Callbacks;
import dev.hearsay.node.callback.DropOldest;
import dev.hearsay.node.callback.ListenerQueue;
import dev.hearsay.node.feature.FeatureContext;
import dev.hearsay.node.feature.NodeSetup;
import dev.hearsay.node.runtime.ConditionKind;
import dev.hearsay.node.runtime.NodeLoop;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.KeyMessages;
import dev.hearsay.wire.Keyring;
import dev.hearsay.wire.WireConfig;
import dev.hearsay.wire.WireException;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Both sides of Serf's key manager: asks all members to change their keys, and changes this node's keys when asked.
 *
 * <p>A member does neither unless it encrypts all that it sends, and refuses all that is not encrypted.
 *
 * <p>Requests are carried out one at a time, in order, on the library's threads. Saving keys may be too slow for the
 * loop, and the application's executor may be busy while another member waits for the answer.
 */
final class ClusterKeys implements Keys {
    private static final Logger log = LoggerFactory.getLogger(ClusterKeys.class);

    /** The bytes of an answer that are not for keys: its frame, with a long name. */
    private static final int FRAME_BYTES = 320;

    private static final String NO_KEYS = "Keyring is empty (encryption not enabled)";

    private static final String NO_KEYRING = "No keyring to modify (encryption not enabled)";

    private static final String PLAIN_TEXT =
            "it still allows plain text: turn encrypt_verify_incoming and encrypt_verify_outgoing on first";

    private static final String SILENT = "it did not answer: repeat the command when it is back";

    private static final String NOT_KEPT = "it does not save its keys, and will restart with the configured one";

    private final FeatureContext context;
    private final SerfLayer serf;
    private final NodeLoop driver;
    private final @Nullable KeyringStore store;
    private final int answerBytes;
    private final ListenerQueue<IncomingQuery> requests;

    ClusterKeys(FeatureContext context, SerfLayer serf, AtomicLong dropped) {
        NodeSetup setup = context.setup();
        this.serf = serf;
        this.context = context;
        this.driver = context.loop();
        this.store = setup.keyringStore();
        this.answerBytes = setup.serf().answerBytes();
        this.requests = new ListenerQueue<>(
                this::carryOut,
                gap -> {},
                new DropOldest<>(any -> 1, () -> Replies.MAX_WAITING),
                new Callbacks(setup.fallback(), setup.callbacks().failures()),
                dropped,
                () -> {});
    }

    @Override
    public CompletableFuture<KeyResult> install(GossipKey key) {
        return ask(INSTALL, KeyMessages.request(requireNonNull(key, "key is null")));
    }

    @Override
    public CompletableFuture<KeyResult> use(GossipKey key) {
        return ask(USE, KeyMessages.request(requireNonNull(key, "key is null")));
    }

    @Override
    public CompletableFuture<KeyResult> remove(GossipKey key) {
        return ask(REMOVE, KeyMessages.request(requireNonNull(key, "key is null")));
    }

    @Override
    public CompletableFuture<KeyResult> list() {
        return ask(LIST, KeyMessages.listRequest());
    }

    private CompletableFuture<KeyResult> ask(String name, Bytes payload) {
        CompletableFuture<KeyResult> result = context.promises().make();
        String refusal = refusal(name, driver.wire());
        if (refusal != null) {
            KeyResult refused = new KeyResult(1, 1, 1, singletonMap(context.name(), refusal), emptyMap(), emptyMap());
            context.promises().post(result, 0, () -> end(name, result, refused));
            return result;
        }
        int members = driver.snapshot().live();
        List<String> asked = context.members().all().stream()
                .filter(member -> member.status().live())
                .map(ClusterMember::name)
                .toList();
        serf.ask(
                new Question(name, payload, List.of(), false, 0, 0),
                QueryListener.SILENT,
                result,
                all -> end(name, result, sumUp(members, asked, all)));
        return result;
    }

    private void end(String query, CompletableFuture<KeyResult> future, KeyResult result) {
        if (result.successful() || query.equals(LIST)) {
            context.promises().complete(future, result);
        } else {
            context.promises().fail(future, new KeyChangeException(result));
        }
    }

    /** Returns why a member with these settings neither asks nor answers that query; null if it does. */
    private static @Nullable String refusal(String query, WireConfig wire) {
        if (wire.keyring() == null) {
            return query.equals(LIST) ? NO_KEYS : NO_KEYRING;
        }
        return wire.verifyIncoming() && wire.verifyOutgoing() ? null : PLAIN_TEXT;
    }

    private static KeyResult sumUp(int members, List<String> asked, QueryResult result) {
        int errors = 0;
        Map<String, String> messages = new TreeMap<>();
        Map<String, Integer> keys = new TreeMap<>();
        Map<String, Integer> primaryKeys = new TreeMap<>();
        for (Map.Entry<String, Bytes> said : result.answers().entrySet()) {
            try {
                KeyMessages.Answer answer = KeyMessages.readAnswer(said.getValue());
                errors += answer.result() ? 0 : 1;
                if (!answer.result() || !answer.message().isEmpty()) {
                    messages.put(said.getKey(), answer.message());
                }
                answer.keys().forEach(key -> keys.merge(key, 1, Integer::sum));
                if (!answer.primaryKey().isEmpty()) {
                    primaryKeys.merge(answer.primaryKey(), 1, Integer::sum);
                }
            } catch (WireException e) {
                errors++;
                messages.put(said.getKey(), "Invalid key query response: " + e.getMessage());
            }
        }
        asked.stream()
                .filter(member -> !result.answers().containsKey(member))
                .forEach(member -> messages.put(member, SILENT));
        return new KeyResult(
                members,
                result.answers().size(),
                errors,
                Collections.unmodifiableMap(messages),
                Collections.unmodifiableMap(keys),
                Collections.unmodifiableMap(primaryKeys));
    }

    /** Queues a query about keys, which may be this node's own; any thread. */
    void offer(IncomingQuery query) {
        requests.offer(query);
    }

    private void carryOut(IncomingQuery query) {
        KeyMessages.Answer answer;
        try {
            answer = answer(query);
        } catch (WireException | IOException | RuntimeException e) {
            log.warn("member '{}' could not do what {} wants: {}", context.name(), query, e.getMessage());
            answer = failed(String.valueOf(e.getMessage()));
        }
        var _ = query.respond(KeyMessages.answer(answer).toArray()).whenComplete((done, failure) -> {
            if (failure != null) {
                log.warn("member '{}' did not answer {}: {}", context.name(), query, failure.getMessage());
            }
        });
    }

    private KeyMessages.Answer answer(IncomingQuery query) throws WireException, IOException {
        WireConfig wire = driver.wire();
        String refusal = refusal(query.name(), wire);
        if (refusal != null) {
            return failed(refusal);
        }
        switch (query.name()) {
            case INSTALL -> change(query, Keyring::install);
            case USE -> change(query, Keyring::use);
            case REMOVE -> change(query, Keyring::remove);
            case LIST -> {
                return list(requireNonNull(wire.keyring()));
            }
            default -> {
                return failed("Unknown query '" + query.name() + "'");
            }
        }
        log.info("member '{}' has done what {} wants", context.name(), query);
        return new KeyMessages.Answer(List.of(), store == null ? NOT_KEPT : "", "", true);
    }

    private void change(IncomingQuery query, BiFunction<Keyring, GossipKey, Keyring> step)
            throws WireException, IOException {
        GossipKey key = KeyMessages.readRequest(query.payload());
        Keyring[] changed = new Keyring[1];
        driver.wire(wire -> {
            Keyring before = wire.keyring();
            if (before == null) {
                throw new IllegalArgumentException(NO_KEYRING);
            }
            changed[0] = step.apply(before, key);
            return wire.toBuilder().keyring(changed[0]).build();
        });
        if (store == null) {
            driver.conditions()
                    .raise(
                            ConditionKind.KEYS_NOT_KEPT,
                            "its keys were changed, but " + NOT_KEPT,
                            "configure the new key before its next start, and give it a data folder or a keyringStore");
            return;
        }
        try {
            store.save(changed[0]);
            driver.conditions().clear(ConditionKind.KEYS_NOT_KEPT);
        } catch (IOException e) {
            driver.conditions()
                    .raise(
                            ConditionKind.KEYS_NOT_KEPT,
                            "its changed keys could not be saved: " + e.getMessage(),
                            "repair that, and repeat the command");
            throw e;
        }
    }

    /** Lists as many keys as fit into an answer, as Serf does. */
    private KeyMessages.Answer list(Keyring keyring) {
        List<String> keys = keyring.keys().stream().map(GossipKey::toBase64).toList();
        String primary = keyring.primary().toBase64();
        for (int shown = keys.size(); ; shown--) {
            String message = shown == keys.size()
                    ? ""
                    : "truncated key list response, showing first " + shown + " of " + keys.size() + " keys";
            KeyMessages.Answer answer = new KeyMessages.Answer(keys.subList(0, shown), message, primary, true);
            if (shown == 0 || KeyMessages.answer(answer).length() <= answerBytes - FRAME_BYTES) {
                return answer;
            }
        }
    }

    private static KeyMessages.Answer failed(String message) {
        return new KeyMessages.Answer(List.of(), message, "", false);
    }
}
