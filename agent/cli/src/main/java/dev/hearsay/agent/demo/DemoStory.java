package dev.hearsay.agent.demo;

import static dev.hearsay.agent.demo.DemoApplication.KEY;
import static dev.hearsay.agent.demo.DemoApplication.LEASE;
import static dev.hearsay.agent.demo.DemoApplication.MAP;
import static dev.hearsay.agent.demo.DemoApplication.PORT;
import static dev.hearsay.agent.demo.DemoApplication.SERVICE;

import dev.hearsay.agent.Browser;
import dev.hearsay.agent.rpc.RpcException;
import dev.hearsay.api.lease.Leases;
import java.io.IOException;
import java.net.URI;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;

/**
 * The demo's story. Agents find each other, offer a service, share a value, and send an event and a query. The holder of
 * a lease is killed and comes back, and another agent leaves.
 *
 * <p>A result is printed only when the agents have reported it over RPC. Its time runs from the action to that report.
 */
final class DemoStory {
    /** Longest wait for any step of the story; the slowest takes about 6 s on an idle machine. */
    private static final long PATIENCE_MILLIS = 60_000;

    private static final String VALUE = "on";

    private final List<DemoAgent> agents;
    private final DemoView view;
    private final Screen screen;
    private final boolean open;

    /** With {@code open}, the story opens the dashboard in the browser. */
    DemoStory(List<DemoAgent> agents, DemoView view, Screen screen, boolean open) {
        this.agents = agents;
        this.view = view;
        this.screen = screen;
        this.open = open;
    }

    void tell() throws IOException, RpcException, InterruptedException, DemoFailure {
        DemoAgent victim = agents.get(agents.size() / 2);
        DemoAgent leaver = agents.get(agents.size() - 1);
        meet();
        offerService();
        shareValue(victim);
        tellAll(agents.get(1));
        askAll(agents.get(0));
        List<DemoAgent> standbys =
                others(victim).stream().filter(agent -> agent != leaver).toList();
        takeLease(victim, standbys);
        crash(victim, standbys);
        comeBack(victim);
        depart(leaver);
    }

    private void meet() throws IOException, InterruptedException, DemoFailure {
        DemoAgent seed = agents.get(0);
        screen.line("Starting " + agents.size() + " agents, each a process of its own, on " + seed.bind() + " to "
                + agents.get(agents.size() - 1).bind() + ".");
        screen.line("Each is told one address, that of " + seed.name() + ", and learns the others by gossip.");
        long began = System.nanoTime();
        seed.start("");
        seed.listen(PATIENCE_MILLIS);
        for (DemoAgent agent : agents.subList(1, agents.size())) {
            agent.start(seed.bind().toString());
        }
        for (DemoAgent agent : agents.subList(1, agents.size())) {
            agent.listen(PATIENCE_MILLIS);
        }
        await("all to see all alive", v -> agree(v, agents, agents, "alive"));
        screen.line("");
        screen.line(since(began) + "  All " + agents.size() + " see " + agents.size() + " alive.");
        showDashboard(seed);
        screen.snapshot();
    }

    private void showDashboard(DemoAgent agent) {
        URI page = URI.create("http://" + agent.http() + "/ui/");
        boolean shown = open && Browser.here().open(page);
        screen.line("Watch it at " + page + (shown ? ", which opens in your browser." : "."));
    }

    private void offerService() throws IOException, RpcException, InterruptedException, DemoFailure {
        screen.line("");
        screen.line(
                "hearsay services register -name=" + SERVICE + " -port=" + PORT + ": each agent offers an instance.");
        long began = System.nanoTime();
        for (DemoAgent agent : agents) {
            DemoApplication.register(agent);
        }
        screen.line(awaitInstances(agents, began) + ".");
        DemoApplication.suggest(agents.get(0));
    }

    private void shareValue(DemoAgent writer) throws IOException, RpcException, InterruptedException, DemoFailure {
        screen.line("");
        screen.line("hearsay map put -rpc-addr=" + writer.rpcAddress() + " " + MAP + " " + KEY + " " + VALUE + ": "
                + writer.name() + " shares a value.");
        long began = System.nanoTime();
        DemoApplication.write(writer, VALUE);
        awaitAnswer(agents, KEY, DemoApplication::read, VALUE);
        screen.line(since(began) + "  All " + agents.size() + " read " + KEY + "=" + VALUE + ".");
    }

    private void tellAll(DemoAgent teller) throws IOException, RpcException, InterruptedException, DemoFailure {
        String event = "deploy";
        screen.line("");
        screen.line("hearsay event -rpc-addr=" + teller.rpcAddress() + " " + event + " v2: " + teller.name()
                + " tells everybody.");
        long began = System.nanoTime();
        teller.fire(event, "v2");
        await("all to hear the event", v -> v.heard(event).size() >= agents.size());
        List<DemoView.Heard> heard = view.heard(event);
        heard.forEach(h -> screen.line(at(h.nanos(), began) + "    " + h.observer() + " hears it"));
        screen.line(
                at(heard.get(heard.size() - 1).nanos(), began) + "  All " + heard.size() + " have heard the event.");
    }

    private void askAll(DemoAgent asker) throws IOException, RpcException, DemoFailure {
        screen.line("");
        screen.line("hearsay query -rpc-addr=" + asker.rpcAddress() + " " + DemoAgent.UPTIME + ": " + asker.name()
                + " asks everybody.");
        Set<String> answered = new TreeSet<>();
        long began = System.nanoTime();
        asker.ask(DemoAgent.UPTIME, (from, answer) -> {
            answered.add(from);
            screen.line(since(began) + "    " + from + " answers: " + answer);
        });
        if (!answered.containsAll(names(agents))) {
            throw new DemoFailure("the query " + DemoAgent.UPTIME + " was answered only by " + answered);
        }
        screen.line(since(began) + "  All " + agents.size() + " have answered: the query is over.");
    }

    private void takeLease(DemoAgent holder, List<DemoAgent> standbys)
            throws IOException, RpcException, InterruptedException, DemoFailure {
        screen.line("");
        screen.line(holder.name() + " asks the voters " + String.join(", ", DemoAgent.VOTERS) + " for the lease "
                + LEASE + ". A new voter does not vote for " + Leases.TERM.toSeconds() + " s.");
        long began = System.nanoTime();
        DemoApplication.compete(holder, view);
        DemoView.Grant grant = awaitGrant(List.of(holder));
        for (DemoAgent standby : standbys) {
            DemoApplication.compete(standby, view);
        }
        screen.line(at(grant.nanos(), began) + "  " + grant.holder() + " holds " + LEASE + ", with token "
                + grant.token() + ". Waiting for it: " + String.join(", ", names(standbys)) + ".");
    }

    private void crash(DemoAgent victim, List<DemoAgent> standbys) throws InterruptedException, DemoFailure {
        List<DemoAgent> survivors = others(victim);
        screen.line("");
        screen.line("kill -9 " + victim.pid() + ": " + victim.name() + " dies without warning.");
        long began = System.nanoTime();
        victim.kill();
        await(victim.name() + " to be suspected", v -> !about(v, victim, began).isEmpty());
        DemoView.Sighting first = about(view, victim, began).get(0);
        String accuser = first.by().isEmpty() ? first.observer() : first.by();
        screen.line(at(first, began) + "  " + accuser + " noticed first that " + victim.name() + " does not answer.");
        await("all to suspect " + victim.name(), v -> told(survivors, victim, "suspect", began));
        report(survivors, victim, "suspect", "suspects *", began);
        await("all to give up " + victim.name(), v -> agree(v, survivors, List.of(victim), "failed"));
        report(survivors, victim, "failed", "gives up *", began);
        screen.line(at(last(victim, "failed", began), began) + "  All " + survivors.size() + " survivors see "
                + victim.name() + " failed: it did not refute in time.");
        screen.line(awaitInstances(survivors, began) + ": that of " + victim.name() + " is unlisted.");
        DemoView.Grant grant = awaitGrant(standbys);
        screen.line(at(grant.nanos(), began) + "  The lease has moved: " + grant.holder() + " holds " + LEASE
                + ", with token " + grant.token() + ".");
        screen.snapshot();
    }

    private void comeBack(DemoAgent victim) throws IOException, RpcException, InterruptedException, DemoFailure {
        screen.line("");
        screen.line("Starting " + victim.name() + " again, under its old name and address, with nothing on disk.");
        long began = System.nanoTime();
        victim.start(agents.get(0).bind().toString());
        victim.listen(PATIENCE_MILLIS);
        await(victim.name() + " to be alive again", v -> agree(v, agents, agents, "alive"));
        screen.line(since(began) + "  All " + agents.size() + " see " + agents.size() + " alive again.");
        awaitAnswer(List.of(victim), KEY, DemoApplication::read, VALUE);
        screen.line(since(began) + "  " + victim.name() + " has " + KEY + "=" + VALUE + " back from the others.");
        DemoApplication.register(victim);
        screen.line(awaitInstances(agents, began) + ": " + victim.name() + " has registered again.");
        screen.snapshot();
    }

    private void depart(DemoAgent leaver) throws IOException, RpcException, InterruptedException, DemoFailure {
        List<DemoAgent> rest = others(leaver);
        screen.line("");
        if (DemoAgent.VOTERS.contains(leaver.name())) {
            screen.line(leaver.name() + " is a voter, so it stays until the restarted voter votes again.");
            awaitAnswer(rest, "the voters", DemoApplication::allVotersVote, true);
        }
        screen.line(
                "hearsay leave -rpc-addr=" + leaver.rpcAddress() + ": " + leaver.name() + " shuts down gracefully.");
        long began = System.nanoTime();
        leaver.leave();
        await("all to see " + leaver.name() + " left", v -> agree(v, rest, List.of(leaver), "left"));
        boolean suspected = !sightings(leaver, "suspect", began).isEmpty();
        screen.line(at(last(leaver, "left", began), began) + "  All " + rest.size() + " others see " + leaver.name()
                + " left." + (suspected ? "" : " Nobody suspected it."));
        screen.line(awaitInstances(rest, began) + ".");
        screen.snapshot();
    }

    /**
     * Prints a line for each survivor, in the order of their reports: "n4 suspects n3", "n1 suspects n3, told by n4".
     */
    private void report(List<DemoAgent> survivors, DemoAgent about, String status, String verb, long began) {
        for (DemoView.Sighting s : sightings(about, status, began)) {
            if (names(survivors).contains(s.observer())) {
                String how = s.by().isEmpty() || s.by().equals(s.observer()) ? "" : ", told by " + s.by();
                screen.line(at(s, began) + "    " + s.observer() + " " + verb.replace("*", about.name()) + how);
            }
        }
    }

    private static List<DemoView.Sighting> about(DemoView view, DemoAgent member, long began) {
        return view.since(began).stream()
                .filter(s -> s.member().equals(member.name()))
                .toList();
    }

    private boolean told(List<DemoAgent> observers, DemoAgent about, String status, long began) {
        List<String> heard = sightings(about, status, began).stream()
                .map(DemoView.Sighting::observer)
                .toList();
        // An agent that hears "failed" before "suspect" never reports the suspicion.
        return observers.stream()
                .allMatch(o -> heard.contains(o.name())
                        || view.belief(o.name(), about.name()).equals("failed"));
    }

    private static boolean agree(DemoView view, List<DemoAgent> observers, List<DemoAgent> members, String status) {
        return observers.stream()
                .allMatch(o -> members.stream()
                        .allMatch(m -> view.belief(o.name(), m.name()).equals(status)));
    }

    private DemoView.Sighting last(DemoAgent about, String status, long began) {
        return Collections.max(sightings(about, status, began), Comparator.comparingLong(DemoView.Sighting::nanos));
    }

    private List<DemoView.Sighting> sightings(DemoAgent member, String status, long began) {
        return about(view, member, began).stream()
                .filter(s -> s.status().equals(status))
                .toList();
    }

    private void await(String what, Predicate<DemoView> condition) throws InterruptedException, DemoFailure {
        if (!view.await(condition, PATIENCE_MILLIS)) {
            throw new DemoFailure("waited " + PATIENCE_MILLIS / 1000 + " s for " + what);
        }
    }

    private DemoView.Grant awaitGrant(List<DemoAgent> candidates) throws InterruptedException, DemoFailure {
        List<String> names = names(candidates);
        await(
                String.join(" or ", names) + " to hold " + LEASE,
                v -> v.grantTo(names).isPresent());
        return view.grantTo(names).orElseThrow();
    }

    /** Waits until these agents list exactly their own instances, and returns the start of a line that says so. */
    private static String awaitInstances(List<DemoAgent> running, long began) throws InterruptedException, DemoFailure {
        awaitAnswer(running, SERVICE, DemoApplication::providers, new TreeSet<>(names(running)));
        return since(began) + "  All " + running.size() + " list " + running.size() + " instances of " + SERVICE;
    }

    private static <T> void awaitAnswer(List<DemoAgent> asked, String topic, DemoAgent.Question<T> question, T expected)
            throws InterruptedException, DemoFailure {
        for (DemoAgent agent : asked) {
            agent.awaitAnswer(topic, question, expected, PATIENCE_MILLIS);
        }
    }

    private List<DemoAgent> others(DemoAgent than) {
        return agents.stream().filter(a -> a != than).toList();
    }

    private static List<String> names(List<DemoAgent> agents) {
        return agents.stream().map(DemoAgent::name).toList();
    }

    private static String since(long began) {
        return at(System.nanoTime(), began);
    }

    private static String at(DemoView.Sighting sighting, long began) {
        return at(sighting.nanos(), began);
    }

    private static String at(long nanos, long began) {
        return String.format(Locale.ROOT, "%+8.3f s", (nanos - began) / 1e9);
    }
}
