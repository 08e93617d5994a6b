package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.Findings.SERVERS;
import static io.stretchc.cluster.status.Invariant.IV106;
import static io.stretchc.cluster.status.Invariant.IV107;
import static io.stretchc.cluster.status.Invariant.IV108;
import static io.stretchc.cluster.status.Invariant.IV109;
import static io.stretchc.cluster.status.Invariant.IV401;
import static io.stretchc.cluster.status.ProblemKind.ACCOUNT_LOW;
import static io.stretchc.cluster.status.ProblemKind.EVACUATED;
import static io.stretchc.cluster.status.ProblemKind.JETSTREAM_OFF;
import static io.stretchc.cluster.status.ProblemKind.LINKS_SLOW;
import static io.stretchc.cluster.status.ProblemKind.MANY_GROUPS;
import static io.stretchc.cluster.status.ProblemKind.RESERVE_RUNS;
import static io.stretchc.cluster.status.ProblemKind.RESTARTED;
import static io.stretchc.cluster.status.ProblemKind.SERVER_CUT_OFF;
import static io.stretchc.cluster.status.ProblemKind.SERVER_DOUBLE;
import static io.stretchc.cluster.status.ProblemKind.SERVER_SILENT;
import static io.stretchc.cluster.status.ProblemKind.SERVER_UNKNOWN;
import static io.stretchc.cluster.status.ProblemKind.SETTINGS_DIFFER;
import static io.stretchc.cluster.status.ProblemKind.STORAGE_FULL;
import static io.stretchc.cluster.status.ProblemKind.STORAGE_LOW;
import static io.stretchc.cluster.status.ProblemKind.TAGS_DIFFER;
import static io.stretchc.cluster.status.ProblemKind.VERSIONS_DIFFER;

import io.stretchc.cluster.snapshot.Census;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.AccountSpec;
import io.stretchc.language.topology.Bytes;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Checks the servers: their presence, versions, tags, configurations and capacity. */
final class ServerChecks {
    /** From this many Raft groups on one server, restarts and elections become slow. */
    private static final int MANY = 1000;

    private ServerChecks() {}

    /**
     * Checks that each declared server responds exactly once, with JetStream enabled, and that no other server does.
     */
    static void present(CheckContext e, Findings f) {
        MembershipView who = e.who();
        Census census = e.census();
        f.servers(IV106, SERVER_DOUBLE, census.doubles(), CensusText.DOUBLES);
        f.servers(IV106, SERVER_CUT_OFF, census.cutOff(), CensusText.CUT_OFF);
        f.servers(IV106, SERVER_UNKNOWN, census.strangers(), CensusText.STRANGERS);
        who.answering().forEach(s -> renamed(who, s, f));
        f.servers(IV106, SERVER_SILENT, who.silent(), CensusText.MISSING);
        List<ServerName> reserves = names(who.guests());
        f.servers(IV106, RESERVE_RUNS, reserves, "These reserves (arbiters, stand-ins or replacements) are running: ");
        List<ServerName> counted = e.now().switchedOff();
        List<ServerName> off = ServerModel.names(e.cluster().voters()).stream()
                .filter(n -> who.server(n).map(ServerState::jetstream).equals(Optional.of(JetStream.DISABLED)))
                .toList();
        f.servers(IV106, JETSTREAM_OFF, off.stream().filter(counted::contains).toList(), """
                These servers switched their JetStream off themselves, as with a full disk, and their stores have their
                data:""");
        List<ServerName> removed =
                off.stream().filter(n -> !counted.contains(n)).toList();
        f.servers(IV106, JETSTREAM_OFF, removed, "JetStream is off, as after a removal from the meta group, on");
        if (e.partial()) {
            f.unknown(IV106, SERVERS, "%s", CensusText.unheard(who.unheard()));
        }
    }

    private static List<ServerName> names(List<ServerState> servers) {
        return servers.stream().map(ServerState::name).toList();
    }

    private static void renamed(MembershipView who, ServerState stranger, Findings f) {
        List<ServerName> former = who.model(stranger).isPresent() ? List.of() : who.former(stranger);
        if (!former.isEmpty()) {
            f.cluster(IV106, SERVER_UNKNOWN, subject(stranger), List.of(stranger.name()), """
                    Was `%s` renamed? It has the tags of %s, which [does|do] not answer. For the cluster, a server with
                    another name is another server: start it under its old name, with its
                    store.""", stranger.name(), former);
        }
    }

    /**
     * Checks the versions. The oldest server limits the cluster, and the topology was validated for one version only.
     */
    static void versions(CheckContext e, Findings f) {
        ServerVersion declared = e.cluster().version();
        ServerVersion old = e.census().tooOld();
        if (old != null) {
            f.cluster(IV107, VERSIONS_DIFFER, SERVERS, List.of(), "%s", CensusText.tooOld(old));
        }
        if (declared == null) {
            f.unknown(IV107, SERVERS, "The topology declares no nats-server version.");
            return;
        }
        List<ServerState> others = e.who().answering().stream()
                .filter(s -> !s.version().equals(declared))
                .toList();
        if (!others.isEmpty()) {
            List<String> which =
                    others.stream().map(s -> s.name() + " " + s.version()).toList();
            f.cluster(IV107, VERSIONS_DIFFER, SERVERS, names(others), """
                    The topology declares nats-server %s, but these servers run others: %s.""", declared, which);
        }
    }

    /** Checks the tags. They decide where streams can be placed, and a reload changes them at once (2.10 to 2.15). */
    static void tags(CheckContext e, Findings f) {
        for (ServerState server : e.who().answering()) {
            List<String> lacking = e.who().lacking(server);
            List<String> beyond = e.who().beyond(server);
            var parts = new ArrayList<String>();
            if (!lacking.isEmpty()) {
                parts.add("without the tags " + Messages.all(lacking));
            }
            if (!beyond.isEmpty()) {
                parts.add("with the tags " + Messages.all(beyond) + ", which are not in the topology");
            }
            if (!parts.isEmpty()) {
                boolean evacuated = lacking.isEmpty() && beyond.equals(List.of(Tag.NO_STREAMS));
                ProblemKind kind = evacuated ? EVACUATED : TAGS_DIFFER;
                String how = String.join(" and ", parts);
                f.cluster(IV109, kind, subject(server), List.of(server.name()), """
                        The server `%s` runs %s.""", server.name(), how);
            }
        }
    }

    /**
     * Checks the storage limits. At a limit, a server stores nothing more there, and does not stand for election in
     * streams with that storage (2.10 to 2.15). A stream stops when that applies to a majority of its members.
     */
    static void storage(CheckContext e, Findings f) {
        for (String storage : ServerState.STORAGES) {
            for (ProblemKind reason : List.of(STORAGE_FULL, STORAGE_LOW)) {
                List<ServerState> filled = e.who().answering().stream()
                        .filter(s -> s.now().usage().full(storage) == (reason == STORAGE_FULL)
                                && s.now().usage().filled(storage) >= ServerState.NEARLY_FULL)
                        .toList();
                if (!filled.isEmpty()) {
                    String how = filled.stream()
                            .map(s -> Messages.of(s.name()) + " "
                                    + s.now().usage().filled(storage) + " %")
                            .collect(Collectors.joining(", "));
                    f.cluster(IV401, reason, SERVERS, names(filled), """
                            These servers have used most of `max_%s_store`: %s. At the limit, a server stores nothing
                            more, and leads no stream with `storage: %s`.""", storage, how, storage);
                }
            }
        }
    }

    /** Checks the storage limits of accounts, against which every replica of a stream counts. */
    static void accounts(CheckContext e, Findings f) {
        for (AccountSpec account : e.topology().source().access().accounts()) {
            for (String storage : ServerState.STORAGES) {
                Bytes most = storage.equals("memory")
                        ? account.jetstream().maxMemory()
                        : account.jetstream().maxFile();
                long used = e.now().streams().stream()
                        .filter(s -> s.account().equals(account.name().text()))
                        .filter(s -> s.config().storage().equals(storage))
                        .flatMap(s -> s.now().copies().stream())
                        .mapToLong(StreamState.Copy::bytes)
                        .sum();
                if (most != null && most.count() > 0 && used >= most.count() / 100.0 * ServerState.NEARLY_FULL) {
                    String subject = "account " + account.name();
                    f.cluster(IV401, ACCOUNT_LOW, subject, List.of(), """
                            The streams of the account `%s` use %s bytes of its `max_%s` %s, and store nothing more at
                            this limit.""", account.name(), used, storage, most.count());
                }
            }
        }
    }

    /** Warns of servers in very many Raft groups. Each group has its own log, and an election after each restart. */
    static void groups(CheckContext e, Findings f) {
        var groups = new TreeMap<ServerName, Integer>();
        e.now().streams().stream()
                .flatMap(s -> Stream.concat(
                        Stream.of(s.members()), s.consumers().stream().map(ConsumerState::members)))
                .filter(members -> members.size() > 1)
                .flatMap(members -> e.names(members).stream())
                .forEach(n -> groups.merge(n, 1, Integer::sum));
        groups.values().removeIf(n -> n < MANY);
        if (!groups.isEmpty()) {
            f.cluster(null, MANY_GROUPS, SERVERS, groups.keySet(), """
                    These servers have a part in %s replicated streams and consumers or more, which makes restarts and
                    elections slow: %s. Add servers, or give what can be lost one replica.""", MANY, groups.keySet());
        }
    }

    /**
     * Warns of slow links and restarts since the baseline snapshot. Only the operator knows whether they were intended.
     */
    static void since(CheckContext e, Findings f) {
        ClusterSnapshot since = Objects.requireNonNull(e.since());
        List<ServerName> slow = e.who()
                .answering(s ->
                        s.slow() > since.server(s.name()).map(ServerState::slow).orElse(0L));
        if (!slow.isEmpty()) {
            f.cluster(null, LINKS_SLOW, SERVERS, slow, """
                    Since the earlier snapshot, these servers closed routes or gateways that were too slow for them: %s.
                    Each time, messages were lost on the way. Look at the links between the sites.""", slow);
        }
        List<ServerName> again = e.who()
                .answering(s -> since.server(s.name())
                        .filter(b -> b.now().started() != null
                                && !b.now().id().equals(s.now().id()))
                        .isPresent());
        long leaders = e.now().streams().stream()
                .filter(s -> s.now().leader() != null)
                .filter(s -> e.before(s)
                        .map(b -> b.now().leader())
                        .filter(l -> !l.equals(s.now().leader()))
                        .isPresent())
                .count();
        if (!again.isEmpty()) {
            f.cluster(null, RESTARTED, SERVERS, again, """
                    Started again since the earlier snapshot: %s; %s [stream|streams] changed the
                    leader.""", again, leaders);
        }
    }

    /**
     * Compares the running configurations with the compiled ones. Servers report a digest of their configuration from
     * nats-server 2.11 on. Without a digest of both configurations, the known settings are compared instead.
     */
    static void configurations(CheckContext e, Findings f) {
        Configurations known = e.configurations();
        var unknown = new ArrayList<ServerName>();
        for (ServerState server : e.who().answering()) {
            ServerModel model = e.who().model(server).orElse(null);
            String runs = server.now().configDigest();
            if (model == null || (runs != null && runs.equals(known.digest(model)))) {
                continue;
            }
            Optional<String> unlike = known.unlike(model, server);
            if (unlike.isPresent()) {
                f.cluster(IV108, SETTINGS_DIFFER, subject(server), List.of(server.name()), "%s", unlike.get());
            } else if (!known.differences().containsKey(server.name())) {
                unknown.add(server.name());
            }
        }
        if (!unknown.isEmpty()) {
            f.unknown(IV108, SERVERS, "%s [has|have] not told [its|their] settings.", unknown);
        }
    }

    private static String subject(ServerState server) {
        return "server " + Messages.plain(server.name().text());
    }
}
