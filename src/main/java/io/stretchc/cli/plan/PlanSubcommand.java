package io.stretchc.cli.plan;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.EnumConverter;
import io.stretchc.cli.common.ServerSelection;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.nats.CredentialsException;
import io.stretchc.release.Technique;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** A subcommand of {@code plan}: another spelling of the {@link PlanChoices} that select one stage. */
abstract class PlanSubcommand extends AbstractCommand {
    private static final String SAME_AS = "Same as `stretchc plan ";

    @Mixin
    private final PlanOptions options = new PlanOptions();

    /** Sets the options of plain {@code plan} that this command line stands for. */
    abstract void select(PlanChoices plan);

    abstract String topologyFile();

    @Override
    protected final ExitCode run(Console console) throws CredentialsException {
        var plan = new PlanChoices();
        select(plan);
        return plan.createPlan(console, options, topologyFile());
    }

    /** A subcommand whose only argument is the topology file. */
    abstract static class WithTopology extends PlanSubcommand {
        @Parameters(paramLabel = "TOPOLOGY", description = "Topology file.")
        private String file;

        @Override
        final String topologyFile() {
            return file;
        }
    }

    @Command(
            name = "recover",
            hidden = true,
            description = {"Plan the failover from a permanently lost site.", SAME_AS + "--only failover --lost X`."},
            footerHeading = EXAMPLE,
            footer = "  stretchc plan recover --lost us prod.yaml -o plan.yaml")
    static final class Recover extends WithTopology {
        @Option(
                names = "--lost",
                paramLabel = "X[,X...]",
                hideParamSyntax = true,
                required = true,
                description = "Sites and servers that are permanently lost.")
        private List<String> lost;

        @Option(names = "--backups", paramLabel = "DIR", description = PlanChoices.BACKUPS_HELP)
        private @Nullable String backupsDirectory;

        @Option(
                names = "--technique",
                paramLabel = "T",
                converter = EnumConverter.ForTechnique.class,
                description = PlanChoices.TECHNIQUE_HELP)
        private @Nullable Technique technique;

        @Override
        void select(PlanChoices plan) {
            plan.only = SingleStage.FAILOVER;
            plan.lost = lost;
            plan.backupsDirectory = backupsDirectory;
            plan.technique = technique;
        }
    }

    @Command(
            name = "bridge",
            hidden = true,
            description = {
                "Plan a temporary failover from a site that will return with its data.",
                SAME_AS + "--only failover --unavailable X`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan bridge --lost us prod.yaml -o plan.yaml")
    static final class Bridge extends WithTopology {
        @Option(
                names = "--lost",
                paramLabel = "X[,X...]",
                hideParamSyntax = true,
                required = true,
                description = "Sites and servers that are temporarily unavailable.")
        private List<String> unavailable;

        @Option(
                names = "--technique",
                paramLabel = "T",
                converter = EnumConverter.ForTechnique.class,
                description = PlanChoices.TECHNIQUE_HELP)
        private @Nullable Technique technique;

        @Override
        void select(PlanChoices plan) {
            plan.only = SingleStage.FAILOVER;
            plan.unavailable = unavailable;
            plan.technique = technique;
        }
    }

    @Command(
            name = "restore",
            aliases = "rebuild-site",
            hidden = true,
            description = {
                "Plan to rebuild a site that was declared lost, with empty stores.",
                SAME_AS + "--rebuild X`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan restore --site us prod.yaml -o plan.yaml")
    static final class Restore extends WithTopology {
        @Option(
                names = "--site",
                paramLabel = "X[,X...]",
                hideParamSyntax = true,
                required = true,
                description = "Site to rebuild, or all sites and servers that were declared lost together.")
        private List<String> sites;

        @Option(names = "--same-names", description = "Keep the original server names.")
        private boolean sameNames;

        @Override
        void select(PlanChoices plan) {
            plan.overrides.toRebuild = sites;
            plan.overrides.sameNames = sameNames;
        }
    }

    @Command(
            name = "return",
            hidden = true,
            description = {
                "Plan for a site to rejoin with its data after a temporary failover.",
                SAME_AS + "--only return --unavailable X`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan return --site us prod.yaml -o plan.yaml")
    static final class Return extends WithTopology {
        @Option(
                names = "--site",
                paramLabel = "X[,X...]",
                hideParamSyntax = true,
                required = true,
                description = "Site that rejoins, or all sites and servers that were unavailable together.")
        private List<String> sites;

        @Override
        void select(PlanChoices plan) {
            plan.only = SingleStage.RETURN;
            plan.unavailable = sites;
        }
    }

    @Command(
            name = "readmit",
            hidden = true,
            description = {
                "Plan for removed servers to rejoin the meta group under their original names.",
                SAME_AS + "--rejoin SERVER,...`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan readmit us_1 prod.yaml -o plan.yaml")
    static final class Readmit extends PlanSubcommand {
        @Option(
                names = "--keep-stores",
                description = "Start the servers with their existing stores instead of empty ones.")
        private boolean keepStores;

        @Parameters(
                arity = "2..*",
                paramLabel = "SERVER... TOPOLOGY",
                hideParamSyntax = true,
                description = "Removed servers, followed by the topology file.")
        private List<String> arguments;

        @Override
        void select(PlanChoices plan) {
            plan.overrides.toRejoin = arguments.subList(0, arguments.size() - 1);
            plan.overrides.keepStores = keepStores;
        }

        @Override
        String topologyFile() {
            return arguments.get(arguments.size() - 1);
        }
    }

    @Command(
            name = "purge",
            aliases = "remove-stale-peers",
            hidden = true,
            description = {
                "Plan to remove stale peers, and servers that the topology does not declare.",
                SAME_AS + "--remove-stale-peers`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan purge prod.yaml -o plan.yaml")
    static final class Purge extends WithTopology {
        @Option(names = "--from", paramLabel = "OLD", description = PlanChoices.FROM_HELP)
        private @Nullable String oldTopology;

        @Override
        void select(PlanChoices plan) {
            plan.overrides.removesStalePeers = true;
            plan.oldTopology = oldTopology;
        }
    }

    @Command(
            name = "fallback",
            aliases = "re-replicate",
            hidden = true,
            description = {
                "Plan to re-replicate streams while one of their servers is unreachable.",
                SAME_AS + "--only re-replicate`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan fallback prod.yaml -o plan.yaml")
    static final class Fallback extends WithTopology {
        @Option(
                names = "--stream",
                paramLabel = "STREAM",
                description = "Limit the plan to this stream (ACCOUNT/STREAM). Repeatable.")
        private List<String> streams = List.of();

        @Option(
                names = "--undo",
                description = "Move streams back to their preferred placement, and remove temporary tags.")
        private boolean undo;

        @Override
        void select(PlanChoices plan) {
            plan.only = SingleStage.RE_REPLICATE;
            plan.streams = streams;
            plan.undo = undo;
        }
    }

    @Command(
            name = "replace",
            hidden = true,
            description = {"Plan to replace a permanently lost server.", SAME_AS + "--only replace --lost SERVER`."},
            footerHeading = EXAMPLE,
            footer = "  stretchc plan replace us_2 --by us_3 prod.yaml -o plan.yaml")
    static final class Replace extends PlanSubcommand {
        @Option(
                names = "--by",
                paramLabel = "SERVER",
                description = "Server that takes over: a running server or a declared replacement.")
        private @Nullable String successor;

        @Parameters(index = "0", paramLabel = "SERVER", description = "Lost server.")
        private String server;

        @Parameters(index = "1", paramLabel = "TOPOLOGY", description = "Topology file.")
        private String file;

        @Override
        void select(PlanChoices plan) {
            plan.only = SingleStage.REPLACE;
            plan.lost = List.of(server);
            plan.successor = successor;
        }

        @Override
        String topologyFile() {
            return file;
        }
    }

    @Command(
            name = "home",
            hidden = true,
            description = {
                "Plan to move streams and leaders back to their preferred placement.",
                SAME_AS + "--only placement`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan home prod.yaml -o plan.yaml")
    static final class Home extends WithTopology {
        @Override
        void select(PlanChoices plan) {
            plan.only = SingleStage.PLACEMENT;
        }
    }

    @Command(
            name = "refill",
            hidden = true,
            description = {
                "Plan to repair replicas that differ, or that have stopped after a write error.",
                SAME_AS + "--only repair`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan refill prod.yaml -o plan.yaml")
    static final class Refill extends WithTopology {
        @Override
        void select(PlanChoices plan) {
            plan.only = SingleStage.REPAIR;
        }
    }

    @Command(
            name = "converge",
            hidden = true,
            description = {"Plan the changes that make a live cluster match its topology.", SAME_AS + "--only changes`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan converge --from before.yaml prod.yaml -o plan.yaml")
    static final class Converge extends WithTopology {
        @Option(names = "--target", paramLabel = "X", description = PlanChoices.TARGET_HELP)
        private List<String> targets = List.of();

        @Option(names = "--from", paramLabel = "OLD", description = PlanChoices.FROM_HELP)
        private @Nullable String oldTopology;

        @Option(names = "--restart", description = PlanChoices.RESTART_HELP)
        private boolean restart;

        @Override
        void select(PlanChoices plan) {
            plan.only = SingleStage.CHANGES;
            plan.targets = targets;
            plan.oldTopology = oldTopology;
            plan.restart = restart;
        }
    }

    @Command(
            name = "failback",
            hidden = true,
            description = {
                "Plan the failback to drained servers that are running again, with all other changes.",
                SAME_AS + "--only changes`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan failback prod.yaml -o plan.yaml")
    static final class Failback extends WithTopology {
        @Override
        void select(PlanChoices plan) {
            plan.only = SingleStage.CHANGES;
        }
    }

    @Command(
            name = "upgrade",
            hidden = true,
            description = {"Plan a rolling upgrade to another nats-server version.", SAME_AS + "--upgrade-to VERSION`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan upgrade --to 2.15.3 prod.yaml -o plan.yaml")
    static final class Upgrade extends WithTopology {
        @Option(
                names = "--to",
                paramLabel = "VERSION",
                required = true,
                converter = VersionConverter.class,
                description = "nats-server version to upgrade to.")
        private ServerVersion version;

        @Option(names = "--direct", description = "Upgrade directly: " + PlanChoices.DIRECT_HELP)
        private boolean direct;

        @Override
        void select(PlanChoices plan) {
            plan.upgradeVersion = version;
            plan.direct = direct;
        }
    }

    @Command(
            name = "evacuate",
            hidden = true,
            description = {
                "Plan to drain servers, or the site of --site, before maintenance.",
                SAME_AS + "--drain NAMES`."
            },
            footerHeading = EXAMPLE,
            footer = "  stretchc plan evacuate --site us prod.yaml -o plan.yaml")
    static final class Evacuate extends PlanSubcommand {
        @Mixin
        private final ServerSelection servers = new ServerSelection();

        @Override
        void select(PlanChoices plan) {
            plan.toDrain = servers.names();
        }

        @Override
        String topologyFile() {
            return servers.topologyFile();
        }
    }
}
