package dev.hearsay.agent.consul.routes;

import static dev.hearsay.agent.consul.http.Lookup.Topic.KV;

import dev.hearsay.agent.consul.http.Lookup;
import dev.hearsay.agent.consul.http.Reply;
import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.api.StateView.Item;
import dev.hearsay.core.Bytes;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** {@code /v1/kv}, without locks. */
public final class KvRoutes {
    private final KvStore store;

    public KvRoutes(KvStore store) {
        this.store = store;
    }

    /** The value is in Base64, and null if it is empty. */
    record Pair(
            int lockIndex,
            String key,
            BigInteger flags,
            @Nullable String value,
            long createIndex,
            long modifyIndex) {}

    public void addTo(Routes routes) {
        for (String path : List.of("kv", "kv/")) {
            routes.watch(path, this::read);
            routes.command("PUT", path, this::write);
            routes.command("DELETE", path, request -> {
                // A deletion removes only the keys that this agent knows.
                routes.requireReady();
                return delete(request);
            });
        }
    }

    private Lookup<?> read(Request request) {
        // As in Consul, a listing is filtered by the token, and a single key is refused.
        Function<String, KvTree> readable =
                prefix -> store.below(request.token().readableBelow(prefix));
        if (request.flag("keys")) {
            return new Lookup<>(KV, () -> find(request.name(), readable), tree -> keys(request, tree));
        }
        if (request.flag("recurse")) {
            return new Lookup<>(KV, () -> find(request.name(), readable), tree -> pairs(request, tree));
        }
        String key = request.requiredName("key name");
        if (!request.token().mayRead(clean(key))) {
            request.token().requireKey(key);
        }
        Function<String, KvTree> exact =
                name -> new KvTree.Copied(request.token().mayRead(name) ? store.exactly(Bytes.of(name)) : List.of());
        return new Lookup<>(KV, () -> find(key, exact), tree -> single(request, tree));
    }

    /** Consul redirects {@code /a//b} to {@code a/b}. Here a key can have such slashes, so the name as given comes first. */
    private static KvTree find(String name, Function<String, KvTree> search) {
        KvTree tree = search.apply(name);
        return tree.isEmpty() && !clean(name).equals(name) ? search.apply(clean(name)) : tree;
    }

    private static String clean(String name) {
        return name.startsWith("/") || name.contains("//")
                ? ("/" + name).replaceAll("/+", "/").substring(1)
                : name;
    }

    private Reply single(Request request, KvTree tree) {
        if (tree.isEmpty()) {
            return Reply.empty(404);
        }
        Item item = tree.items().findFirst().orElseThrow();
        Reply reply = request.flag("raw")
                ? Reply.raw(KvValue.decode(item.value()).content().toArray())
                : pairs(request, tree);
        // Some clients wait with the key's ModifyIndex in place of the header.
        return reply.withIndex(store.revision(item).modified());
    }

    private Reply pairs(Request request, KvTree tree) {
        if (tree.isEmpty()) {
            return Reply.empty(404);
        }
        Function<Item, KvStore.Revision> revisions = store.revisions(tree);
        List<Item> first = tree.items().limit(2).toList();
        // Spring Cloud reads a file's key, and then watches it with that index and ?recurse.
        return request.replyEach(tree::items, item -> pair(item, revisions.apply(item)))
                .withIndex(first.size() == 1 ? revisions.apply(first.get(0)).modified() : 0);
    }

    private static Pair pair(Item item, KvStore.Revision revision) {
        KvValue value = KvValue.decode(item.value());

        String base64 = value.content().length() == 0
                ? null
                : Base64.getEncoder().encodeToString(value.content().toArray());
        return new Pair(
                0,
                item.key().text(),
                new BigInteger(Long.toUnsignedString(value.flags())),
                base64,
                revision.created(),
                revision.modified());
    }

    private static Reply keys(Request request, KvTree tree) {
        if (tree.isEmpty() && !request.name().isEmpty()) {
            return Reply.empty(404);
        }
        // Consul still honours its old misspelling.
        String separator = request.first(request.has("separator") ? "separator" : "seperator");
        Function<Item, String> name = item -> {
            String key = item.key().text();
            String prefix = key.startsWith(request.name()) ? request.name() : clean(request.name());
            int cut = separator.isEmpty() ? -1 : key.indexOf(separator, prefix.length());
            return cut < 0 ? key : key.substring(0, cut + separator.length());
        };
        return request.replyEach(() -> withoutRepeats(tree.items().map(name)));
    }

    /** The keys of one folder are neighbours, so this need not remember them all as {@code distinct} would. */
    private static Stream<String> withoutRepeats(Stream<String> keys) {
        AtomicReference<String> previous = new AtomicReference<>();
        return keys.filter(key -> !key.equals(previous.getAndSet(key)));
    }

    private CompletableFuture<Reply> write(Request request) {
        KvValue value = new KvValue(request.unsigned("flags"), Bytes.adopt(request.body()));
        return store.put(request.requiredName("key name"), value).thenApply(done -> request.reply(true));
    }

    private CompletableFuture<Reply> delete(Request request) {
        CompletableFuture<?> deleted = request.flag("recurse")
                ? store.deleteBelow(Bytes.of(request.name()))
                : store.delete(request.requiredName("key name"));
        return deleted.thenApply(done -> request.reply(true));
    }
}
