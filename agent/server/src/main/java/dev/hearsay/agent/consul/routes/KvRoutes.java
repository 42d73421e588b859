package dev.hearsay.agent.consul.routes;

import static dev.hearsay.agent.consul.http.Lookup.Topic.KV;
import static dev.hearsay.agent.consul.routes.KvIndex.bytesOf;
import static dev.hearsay.agent.consul.routes.KvIndex.keyOf;
import static java.util.concurrent.CompletableFuture.completedFuture;

import dev.hearsay.agent.consul.http.Lookup;
import dev.hearsay.agent.consul.http.Refusal;
import dev.hearsay.agent.consul.http.Reply;
import dev.hearsay.agent.consul.http.Request;
import dev.hearsay.agent.consul.http.Routes;
import dev.hearsay.agent.consul.routes.KvIndex.Revision;
import dev.hearsay.agent.consul.routes.KvTree.Listing;
import dev.hearsay.core.Bytes;
import java.math.BigInteger;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** {@code /v1/kv}, without locks. */
public record KvRoutes(KvStore store, KvIndex index) {
    private static final Pattern NEEDLESS_SEGMENTS = Pattern.compile("/(?:\\.?/)++");
    private static final Pattern NEEDLESS_END = Pattern.compile("/\\.?/\\z");

    /** What Consul refuses since 1.22. */
    private static final Pattern INVALID_KEY = Pattern.compile("\\A\\s|\\s\\z|(\\A|/)\\.\\.(/|\\z)");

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

    /** As in Consul, a flag counts whatever its value is. A listing is filtered by the token, and a single key is refused. */
    private Lookup<?> read(Request request) {
        List<String> subjects = List.of(keyOf(request.name()), keyOf(clean(request.name())));
        Function<String, KvTree> readable = prefix -> index.below(request.token().readableBelow(prefix).stream()
                .map(KvIndex::keyOf)
                .toList());
        if (request.has("keys")) {
            // Consul still honours its old misspelling.
            String separator = keyOf(request.first(request.has("separator") ? "separator" : "seperator"));
            Supplier<Listing> listing = () -> {
                String prefix = resolve(request.name(), readable);
                return new Listing(readable.apply(prefix), keyOf(prefix).length(), separator);
            };
            return new Lookup<>(KV, subjects, listing, found -> keys(request, found));
        }
        if (request.has("recurse")) {
            return new Lookup<>(
                    KV,
                    subjects,
                    () -> readable.apply(resolve(request.name(), readable)),
                    tree -> pairs(request, tree));
        }
        String key = request.requiredName("key name");
        if (!request.token().mayRead(clean(key))) {
            request.token().requireKey(key);
        }
        Function<String, KvTree> exact = name -> request.token().mayRead(name) ? exactly(name) : new KvTree(List.of());
        Supplier<KvTree> lookUp = () -> {
            String resolved = resolve(key, exact);
            KvTree found = exact.apply(resolved);
            if (found.isEmpty()) {
                store.checkAbsent(resolved);
            }
            return found;
        };
        return new Lookup<>(KV, subjects, lookUp, tree -> single(request, tree));
    }

    private KvTree exactly(String name) {
        return index.exactly(keyOf(name));
    }

    /** Consul redirects {@code /a//b} to {@code a/b}. Other writers can give a key such slashes, so an existing one comes first. */
    private static String resolve(String name, Function<String, KvTree> search) {
        String clean = clean(name);
        return clean.equals(name) || search.apply(name).isEmpty() ? clean : name;
    }

    /** Drops the segments that are empty or a dot. */
    private static String clean(String name) {
        return NEEDLESS_SEGMENTS.matcher("/" + name).replaceAll("/").substring(1);
    }

    private static Reply single(Request request, KvTree tree) {
        if (tree.isEmpty() || !request.has("raw")) {
            return pairs(request, tree);
        }
        Revision revision = tree.items().findFirst().orElseThrow().getValue();
        return Reply.raw(KvValue.decode(revision.stored()).content().toArray()).withIndex(revision.modified());
    }

    private static Reply pairs(Request request, KvTree tree) {
        if (tree.isEmpty()) {
            return Reply.empty(404);
        }
        // Some clients wait with a key's ModifyIndex in place of the header. Spring Cloud does so even with ?recurse.
        long only = tree.size() == 1
                ? tree.items().findFirst().orElseThrow().getValue().modified()
                : 0;
        return request.replyEach(tree::items, item -> pair(item.getKey(), item.getValue()))
                .withIndex(only);
    }

    private static Pair pair(String key, Revision revision) {
        KvValue value = KvValue.decode(revision.stored());
        String base64 = value.content().length() == 0
                ? null
                : Base64.getEncoder().encodeToString(value.content().toArray());
        return new Pair(
                0,
                bytesOf(key).text(),
                new BigInteger(Long.toUnsignedString(value.flags())),
                base64,
                revision.created(),
                revision.modified());
    }

    private static Reply keys(Request request, Listing listing) {
        return listing.tree().isEmpty() && !clean(request.name()).isEmpty()
                ? Reply.empty(404)
                : request.replyEach(listing::names, name -> bytesOf(name).text());
    }

    private CompletableFuture<Reply> write(Request request) {
        String key = request.requiredName("key name");
        String resolved = resolve(key, this::exactly);
        if (!resolved.equals(key)) {
            return completedFuture(request.redirect(resolved));
        }
        if (INVALID_KEY.matcher(key).find() && exactly(key).isEmpty()) {
            throw new Refusal(400, "Invalid key name: it may not begin or end with a space, or have the segment '..'");
        }
        KvValue value = new KvValue(request.unsigned("flags"), Bytes.adopt(request.body()));
        return store.put(key, value).thenApply(done -> request.reply(true));
    }

    /** Unlike Consul, this reads the value of {@code recurse}, so that false deletes no tree. */
    private CompletableFuture<Reply> delete(Request request) {
        boolean recurse = request.flag("recurse");
        String name = recurse ? request.name() : request.requiredName("key name");
        Function<String, KvTree> search = recurse ? prefix -> index.below(List.of(keyOf(prefix))) : this::exactly;
        String resolved = resolve(name, search);
        if (resolved.equals(name)) {
            return (recurse ? store.delete(search.apply(name)) : store.delete(name))
                    .thenApply(done -> request.reply(true));
        }
        // An unset variable in a script leaves such a prefix, and without its last segment it has all its siblings.
        if (recurse && NEEDLESS_END.matcher("/" + name).find()) {
            throw new Refusal(400, "Invalid prefix: its last segment is empty or a dot. Nothing was deleted");
        }
        return completedFuture(request.redirect(resolved));
    }
}
