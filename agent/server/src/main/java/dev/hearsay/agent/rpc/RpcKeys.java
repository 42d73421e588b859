package dev.hearsay.agent.rpc;

import static dev.hearsay.agent.rpc.RpcEncoder.map;

import dev.hearsay.api.KeyChangeException;
import dev.hearsay.api.KeyResult;
import dev.hearsay.api.Keys;
import dev.hearsay.wire.GossipKey;
import dev.hearsay.wire.KeyFingerprint;
import java.util.Base64;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** Carries out the commands that change the keys of the cluster. Any thread; a call blocks until all have answered. */
final class RpcKeys {
    private static final String ALPHABET = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

    private final Keys keys;
    private final boolean authenticated;

    /** A client that has not authenticated may be any local user, and sees only the fingerprints of keys. */
    RpcKeys(Keys keys, boolean authenticated) {
        this.authenticated = authenticated;
        this.keys = keys;
    }

    /**
     * Carries out a command. If members fail to do it, the error has a body that says which and why.
     *
     * @throws RpcException if the key is invalid
     */
    RpcActions.Result perform(RpcCommand command, RpcMap body) throws RpcException {
        if (command == RpcCommand.LIST_KEYS) {
            KeyResult result = RpcActions.await(keys.list());
            Map<String, @Nullable Object> shown =
                    map("Keys", authenticated ? result.keys() : fingerprints(result.keys()));
            shown.putAll(counts(result));
            return new RpcActions.Result(result.error(), shown);
        }
        GossipKey key = decode(body.text("Key"));
        CompletableFuture<KeyResult> change = switch (command) {
            case INSTALL_KEY -> keys.install(key);
            case USE_KEY -> keys.use(key);
            case REMOVE_KEY -> keys.remove(key);
            default -> throw new IllegalArgumentException("not a command about keys: " + command);
        };
        KeyResult result =
                RpcActions.await(change.exceptionallyCompose(failure -> failure instanceof KeyChangeException partial
                        ? CompletableFuture.completedFuture(partial.result())
                        : CompletableFuture.failedFuture(failure)));
        return new RpcActions.Result(result.error(), counts(result));
    }

    private static Map<String, Integer> fingerprints(Map<String, Integer> counts) {
        Map<String, Integer> hidden = new TreeMap<>();
        counts.forEach((key, count) -> hidden.put("fingerprint:" + KeyFingerprint.of(key), count));
        return hidden;
    }

    private static Map<String, @Nullable Object> counts(KeyResult result) {
        return map(
                "Messages", result.messages(),
                "NumErr", result.errors(),
                "NumNodes", result.members(),
                "NumResp", result.answered());
    }

    /** Reads a key; what is wrong is said in Go's words, and none of them repeats the key. */
    static GossipKey decode(String base64) throws RpcException {
        int wrong = firstWrong(base64);
        if (wrong >= 0) {
            throw new RpcException("illegal base64 data at input byte " + wrong);
        }
        try {
            return GossipKey.of(Base64.getDecoder().decode(base64));
        } catch (IllegalArgumentException e) {
            throw new RpcException("key size must be 16, 24 or 32 bytes");
        }
    }

    /**
     * Returns where Go's decoder would stop: at the first invalid character, or at the start of an incomplete group;
     * otherwise -1.
     */
    private static int firstWrong(String base64) {
        int data = 0;
        while (data < base64.length() && ALPHABET.indexOf(base64.charAt(data)) >= 0) {
            data++;
        }
        int over = data % 4;
        if (data == base64.length()) {
            return over == 0 ? -1 : data - over;
        }
        if (base64.charAt(data) != '=' || over < 2) {
            return data;
        }
        int end = data + 4 - over;
        if (end > base64.length()) {
            return base64.length();
        }
        if (base64.charAt(end - 1) != '=') {
            return data;
        }
        return end == base64.length() ? -1 : end;
    }
}
