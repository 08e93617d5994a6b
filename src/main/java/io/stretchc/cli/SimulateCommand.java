package io.stretchc.cli;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.LiveSource;
import io.stretchc.application.session.LiveTopology;
import io.stretchc.application.session.SnapshotFile;
import io.stretchc.change.survival.Failures;
import io.stretchc.change.survival.ForeseenRecovery;
import io.stretchc.change.survival.Group;
import io.stretchc.change.survival.Groups;
import io.stretchc.change.survival.LossCase;
import io.stretchc.change.survival.SurvivalTable;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Site;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.CredentialsException;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.render.JsonSurvival;
import io.stretchc.render.MarkdownSurvival;
import io.stretchc.render.TextSurvival;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code stretchc simulate}: what a cluster survives. */
final class SimulateCommand extends Command {
    final String help = says("""
            Show which losses of sites and servers the meta group, the streams and the consumers survive, and
            the way back where they do not.

            Uses the topology alone, with the worst placement that it allows; or where streams really are, with
            --snapshot or --live.

              stretchc simulate topologies/stretch.yaml
              stretchc simulate topologies/stretch.yaml --lose us_1,emea_1
              stretchc simulate topologies/three-site.yaml --failures 3 --format markdown
              stretchc simulate topologies/stretch.yaml --snapshot snapshot.json --lose us
            """);
    private final Value<String> file = argument("TOPOLOGY", "Topology file.");
    private final Value<List<String>> lose = texts("--lose X[,X...]", """
            Explain the loss of these sites and servers together; may be repeated for further cases.""");
    private final Value<Integer> failures =
            option("--failures K", "Try the loss of any 1 to K servers at once (default: ${DEFAULT-VALUE}).", 2);
    private final Value<@Nullable String> snapshot =
            text("--snapshot FILE", "Take the places of streams and consumers from a snapshot of `observe`.");
    private final Value<Boolean> live = flag("--live", """
            Take the places of streams and consumers from the live cluster. Finds the login like `observe`.""");
    private final Value<@Nullable ServerVersion> version = parsed("--server-version V", """
            Assume this nats-server release (default: the one that the snapshot or live cluster shows, else the declared
            one).""", new VersionOption());
    private final Value<DiffCommand.Format> format =
            option("--format F", "text, markdown or json.", DiffCommand.Format.text);
    private final ConnectionOptions connection = with(new ConnectionOptions());

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException {
        atLeast(0, failures);
        if (live.get() && snapshot.get() != null) {
            throw misuse("--live and --snapshot cannot be used together: one observes a live cluster, the other reads a"
                    + " file.");
        }
        LiveTopology loaded = LiveTopology.loadFor(version.get(), file.get(), console);
        ClusterSnapshot seen = seen(console, loaded);
        if (seen != null && version.get() == null) {
            loaded = LiveTopology.loadFor(seen.release().orElse(null), file.get(), console);
        }
        ResolvedTopology topology =
                seen == null ? loaded.topology() : loaded.adopting(seen).topology();
        int servers = topology.backbone().servers().size();
        if (!Failures.feasible(servers, failures.get())) {
            throw misuse("--failures " + failures.get() + " of " + servers + " servers are more than "
                    + Failures.MOST_SETS + " cases; use a smaller number.");
        }
        List<Group> groups = seen == null ? Groups.declared(topology) : Groups.observed(seen, topology);
        var recovery = new ForeseenRecovery(topology, new Plan.Source(file.get(), loaded.hash()), seen);
        console.waits("the losses are tried");
        List<LossCase> losses =
                lose.get().stream().map(names -> loss(topology, names)).toList();
        SurvivalTable table = SurvivalTable.of(topology, groups, seen != null, losses, failures.get(), recovery::of);
        console.print(
                switch (format.get()) {
                    case text -> TextSurvival.render(table, !lose.get().isEmpty(), console.screen());
                    case markdown -> MarkdownSurvival.render(table);
                    case json -> JsonSurvival.render(table);
                });
        return ExitCode.OK;
    }

    private @Nullable ClusterSnapshot seen(Console console, LiveTopology topology)
            throws QueryFault, CredentialsException {
        if (snapshot.get() != null) {
            return SnapshotFile.read(snapshot.get(), console);
        }
        if (!live.get()) {
            return null;
        }
        try (var source = new LiveSource(connection.connection(), console, topology.topology())) {
            return source.look();
        }
    }

    private LossCase loss(ResolvedTopology topology, String names) {
        List<SiteName> allSites =
                topology.source().sites().stream().map(Site::name).toList();
        List<ServerName> allServers = ServerModel.names(topology.backbone().servers());
        var sites = new ArrayList<SiteName>();
        var servers = new ArrayList<ServerName>();
        for (String name : names.split(",", -1)) {
            if (allSites.contains(new SiteName(name))) {
                sites.add(new SiteName(name));
            } else if (allServers.contains(new ServerName(name))) {
                servers.add(new ServerName(name));
            } else {
                throw misuse(Messages.text(
                        "--lose: the topology has no site or server `%s`; it has %s and %s.",
                        name, allSites, allServers));
            }
        }
        return LossCase.of(topology, sites, servers);
    }
}
