package io.stretchc.cli;

import io.stretchc.application.plan.ConfigChangePlanner;
import io.stretchc.application.plan.PlanMaking;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.Scenario;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;

/** {@code stretchc plan SCENARIO}: plans a scenario that a person names. Each takes some of the options. */
final class PlanScenario extends PlanAsked {
    /** What the options ask for. */
    private interface Making {
        PlanMaking.Purpose of(PlanScenario asked, PlanMaking making, Console console);
    }

    /**
     * A scenario.
     *
     * @param takes its own options; one with an exclamation mark must be given
     * @param says what it does, in lines
     * @param examples what stands between its name and the topology
     */
    @SuppressWarnings("ArrayRecordComponent") // nobody compares words, or changes their examples
    private record Word(String name, String takes, String says, Making making, String... examples) {
        boolean takes(String option) {
            return (" " + takes.replace("!", "") + " ").contains(" " + option + " ");
        }
    }

    /** Has a class of its own, since it names servers as `ok-to-stop` does. */
    private static final String EVACUATE = "evacuate";

    private static final List<Word> WORDS = List.of(
            new Word(
                    "recover",
                    "--lost! --backups --technique",
                    """
                    Plan how to go on without a site that is gone for good.

                    Restores the quorum of the meta group, moves streams to survivors, and removes the dead servers,
                    in the order that the running nats-server version needs.""",
                    (o, making, console) -> PlanMaking.of(new Scenario.Recover(FailureScope.named(o.lost.get()))),
                    "--lost us ",
                    "--lost us_1,us_2,emea_1 ",
                    "--lost us --backups backups "),
            new Word(
                    "bridge",
                    "--lost! --technique",
                    """
                    Plan how to go on without a site that will come back with its data.

                    Restores the quorum of the meta group. No server is removed, and streams stay where they are.""",
                    (o, making, console) -> PlanMaking.of(new Scenario.Bridge(FailureScope.named(o.lost.get()))),
                    "--lost us "),
            new Word(
                    "restore",
                    "--site! --same-names",
                    """
                    Plan how a site that was given up comes back empty, under new names or under its old ones.

                    Its servers join, streams and leaders come home, and the reserves that took its place are removed.""",
                    (o, making, console) ->
                            PlanMaking.of(new Scenario.Restore(FailureScope.named(o.site.get()), o.sameNames.get())),
                    "--site us "),
            new Word(
                    "return",
                    "--site!",
                    """
                    Plan how a site that was away comes back with its data.

                    Its servers start with their stores, streams get all their replicas back, and the reserves that
                    bridged its absence are removed.""",
                    (o, making, console) -> PlanMaking.of(new Scenario.Return(FailureScope.named(o.site.get()))),
                    "--site us "),
            new Word(
                    "readmit",
                    "SERVER... --keep-stores",
                    """
                    Plan how servers that were removed from the meta group become members again under their own names.

                    A follower is restarted and becomes leader, since a leader that remembers the removal refuses the
                    name.""",
                    (o, making, console) -> PlanMaking.of(new Scenario.Readmit(o.servers(), o.keepStores.get())),
                    "us_1 "),
            new Word(
                    "purge",
                    "--from",
                    """
                    Plan how to remove every trace of servers that the topology does not declare.

                    They may be members of the meta group, peers of streams and consumers, servers that still run, and
                    reserves that are no longer needed.""",
                    (o, making, console) -> ConfigChangePlanner.purge(console, o.from.get()),
                    ""),
            new Word(
                    "fallback",
                    "--stream --undo",
                    """
                    Plan how streams get their missing replicas back while one of their servers is silent.

                    Each stream gets a replica on a spare server that is lent the tags, moves to a fallback of its
                    placement, or waits: whichever is safest, then whichever moves the least data. --undo brings
                    streams home.""",
                    (o, making, console) -> PlanMaking.of(new Scenario.Fallback(o.streams(), o.undo.get())),
                    "",
                    "--stream acc1/foo ",
                    "--undo "),
            new Word(
                    "replace",
                    "SERVER --by",
                    """
                    Plan how another server takes the role of one that is gone for good.

                    That is its replacement in the topology, under a new name; or, with --by, a running server, which
                    gets its tags.""",
                    (o, making, console) -> PlanMaking.of(new Scenario.Replace(
                            o.servers().get(0), o.by.get() == null ? null : new ServerName(o.by.get()))),
                    "us_2 ",
                    "us_2 --by us_3 "),
            new Word("home", "", """
                    Plan how streams and leaders that are elsewhere come home: one change per stream, leaders last.

                    `apply` limits how much moves at the same time (--moves, --move-bytes).""", (o, making, console) -> PlanMaking.of(new Scenario.Home()), ""),
            new Word("refill", "", """
                    Plan how streams are filled again from their fullest copy, if their leader lacks some of its
                    messages.

                    The servers with shorter copies stop together and come back empty.""", (o, making, console) -> PlanMaking.of(new Scenario.Refill()), ""),
            new Word(
                    "converge",
                    "--from --target --restart",
                    """
                    Plan how a live cluster becomes what its topology declares: servers join, get new configurations
                    and leave, and streams move and change their number of replicas.

                    One change at a time, and no group loses its quorum. `stretchc diff` shows what the change means.""",
                    (o, making, console) ->
                            new ConfigChangePlanner(console, o.from.get(), o.targets.get(), o.restart.get()),
                    "--from before.yaml ",
                    ""),
            new Word(
                    "failback",
                    "",
                    """
                    Plan how leaders and streams come back to servers that were evacuated and run again.

                    First the servers get their own tags again, last the arbiters that joined for the evacuation
                    leave. Like `plan converge`, it also carries out every other change of the topology.""",
                    (o, making, console) -> new ConfigChangePlanner(console, null, List.of(), false),
                    ""),
            new Word(
                    "upgrade",
                    "--to! --direct",
                    """
                    Plan how all servers are restarted with another release of nats-server, one at a time.

                    No group loses its quorum, and the meta leader comes last. If two releases must not run side by
                    side, the servers first get a release between them.""",
                    (o, making, console) -> making.upgrade(Objects.requireNonNull(o.to.get()), o.direct.get()),
                    "--to 2.15.3 "));
    private final Value<List<String>> lost = texts("--lost X[,X...]", "Sites and servers that are lost.");
    private final Value<List<String>> site =
            texts("--site X[,X...]", "Site that comes back, or the sites and servers that were lost together.");
    private final Value<Boolean> sameNames = flag("--same-names", """
            Bring it back under its old names: removed names are admitted again, originals replace their stand-ins.""");
    private final Value<Boolean> keepStores =
            flag("--keep-stores", "Let the servers start with their old stores, which are emptied otherwise.");
    private final Value<List<String>> streams =
            texts("--stream ACCOUNT/STREAM", "Only this stream; may be repeated (default: all streams).");
    private final Value<Boolean> undo = flag("--undo", "Bring streams that fell back home, and give lent tags back.");
    private final Value<@Nullable String> by =
            text("--by SERVER", "A running server, or a replacement that is kept ready.");
    private final Value<Boolean> restart = flag("--restart", """
            Restart all servers, or those of --target, with their compiled configurations, even if nothing changed.""");
    private final Value<@Nullable ServerVersion> to =
            parsed("--to V", "The release that all servers run afterwards.", new VersionOption());
    private final Value<Boolean> direct = flag("--direct", """
            Upgrade without a release between. If one would be needed, the servers get a feature flag instead.
            Afterwards, `plan converge --restart` removes it.""");

    private final Word word;
    private final Value<List<String>> words;

    private PlanScenario(Word word) {
        says(word.says() + "\n\n"
                + Stream.of(word.examples())
                        .map(e -> "  stretchc plan " + word.name() + " " + e + "topologies/stretch.yaml -o plan.yaml\n")
                        .collect(Collectors.joining()));
        this.word = word;
        this.words = word.takes().startsWith("SERVER...")
                ? arguments("2..*", "SERVER... TOPOLOGY", "Servers that were removed, then the topology file.")
                : word.takes().startsWith("SERVER")
                        ? arguments("2", "SERVER TOPOLOGY", "Server that is gone for good, then the topology file.")
                        : arguments("1", "TOPOLOGY", "Topology file.");
    }

    /** The names of the scenarios. */
    static List<String> names() {
        return Stream.concat(WORDS.stream().map(Word::name), Stream.of(EVACUATE))
                .toList();
    }

    /** The command of a scenario. */
    static CommandSpec spec(String name) {
        return name.equals(EVACUATE)
                ? new PlanEvacuateCommand().spec()
                : new PlanScenario(WORDS.get(names().indexOf(name))).spec();
    }

    /** Leaves out the options of other scenarios. */
    @Override
    CommandSpec spec() {
        super.spec();
        for (OptionSpec option : List.copyOf(spec.options())) {
            String called = option.longestName();
            if (!word.takes(called) && WORDS.stream().anyMatch(w -> w.takes(called))) {
                spec.remove(option);
            } else if (word.takes().contains(called + "!")) {
                spec.remove(option)
                        .addOption(OptionSpec.builder(option).required(true).build());
            }
        }
        return spec;
    }

    @Override
    ExitCode run(Console console) {
        var making = new PlanMaking(
                console, options.request(words.get().get(words.get().size() - 1)));
        return making.make(word.making().of(this, making, console), technique.get(), backups.get());
    }

    private List<ServerName> servers() {
        return words.get().subList(0, words.get().size() - 1).stream()
                .map(ServerName::new)
                .toList();
    }

    private List<StreamId> streams() {
        return streams.get().stream().map(this::stream).toList();
    }

    private StreamId stream(String named) {
        int slash = named.indexOf('/');
        if (slash < 1 || slash == named.length() - 1) {
            throw misuse("'" + named + "' is not a stream; name it as ACCOUNT/STREAM.");
        }
        return new StreamId(named.substring(0, slash), named.substring(slash + 1));
    }
}
