package io.stretchc.cli.topology;

import io.stretchc.application.session.CommandExitException;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.Resources;
import io.stretchc.cli.common.AbstractCommand;
import io.stretchc.cli.common.OptionChecks;
import io.stretchc.cli.common.VersionConverter;
import io.stretchc.compiler.compile.Scaffold;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code stretchc init}: writes a commented topology to start from. */
@Command(
        name = "init",
        description = {
            "Create a commented starter topology.",
            "Also creates topology.schema.json for editor completion, and a .gitignore for journals and store"
                    + " backups. Never overwrites an existing file."
        },
        footerHeading = AbstractCommand.EXAMPLE,
        footer = "  stretchc init topology.yaml --cluster ORDERS --sites us,emea --servers 3 --server-version 2.10.27")
public final class InitCommand extends AbstractCommand {
    private static final int MAX_SITES = 20;
    private static final ServerVersion DEFAULT_VERSION =
            ServerVersion.parse("2.12.15").orElseThrow();
    private static final String NAME_PATTERN = "[A-Za-z][A-Za-z0-9_-]{0,62}";
    private static final String GITIGNORE = """
            # Written by `stretchc apply`. Store backups contain message data.
            *.stores/
            *.journal.jsonl*
            *.yaml.topology.yaml
            *.yaml.[0-9]*-*
            # Plans, drill reports, and the stores of servers that run in this directory.
            /plan.yaml
            /drill-*/
            /data/
            # Private keys for the hosts.
            /secrets/
            """;

    @Parameters(
            index = "0",
            arity = "0..1",
            paramLabel = "FILE",
            description = "File to write (default: standard output).")
    private @Nullable String outputFile;

    @Option(
            names = "--cluster",
            paramLabel = "NAME",
            description = "Cluster name (default: STRETCH; with --super-cluster, WORLD).")
    private @Nullable String requestedCluster;

    @Option(
            names = "--sites",
            paramLabel = "S,S",
            hideParamSyntax = true,
            split = ",",
            description = "Site names (default: east,west; with --super-cluster, east,west,south).")
    private @Nullable List<String> requestedSites;

    @Option(names = "--servers", paramLabel = "N", description = "Servers per site (default: 3).")
    private int serversPerSite = 3;

    @Option(
            names = "--server-version",
            paramLabel = "V",
            converter = VersionConverter.class,
            description =
                    "nats-server version (default: 2.12.15; with --mirrored, or --super-cluster in two sites, the newest known one).")
    private @Nullable ServerVersion requestedVersion;

    @Option(
            names = "--mirrored",
            description =
                    "Make each of two sites a cluster of its own. The second site mirrors the streams of the first.")
    private boolean isMirrored;

    @Option(
            names = "--super-cluster",
            description = "Make each site a cluster, and connect them with gateways. They share one meta group.")
    private boolean isSuperCluster;

    @Option(
            names = "--lifecycle",
            paramLabel = "KIND",
            description =
                    "manual (default): all servers on this machine. ssh: one Linux host for each server, with TLS.")
    private LifecycleChoice lifecycle = LifecycleChoice.manual;

    /** The constants are the values of the option. */
    enum LifecycleChoice {
        manual,
        ssh
    }

    @Override
    protected ExitCode run(Console console) {
        String cluster = Objects.requireNonNullElse(requestedCluster, isSuperCluster ? "WORLD" : "STRETCH");
        List<String> sites = Objects.requireNonNullElse(
                requestedSites, isSuperCluster ? List.of("east", "west", "south") : List.of("east", "west"));
        boolean hasValidNames = cluster.matches(NAME_PATTERN) && sites.stream().allMatch(s -> s.matches(NAME_PATTERN));
        boolean hasDuplicates = Set.copyOf(sites).size() != sites.size();
        if (!hasValidNames || hasDuplicates) {
            return console.fail(
                    ExitCode.USAGE,
                    "invalid cluster or site name\n\nNames must start with a letter and contain only letters, digits,"
                            + " `_` and `-`. Site names must be unique.");
        }
        OptionChecks.requireInRange("--servers", serversPerSite, 1, 100);
        if (sites.size() > MAX_SITES) {
            return console.fail(ExitCode.USAGE, "--sites accepts at most " + MAX_SITES + " sites");
        }
        if (isSuperCluster && isMirrored) {
            return console.fail(ExitCode.USAGE, "--super-cluster and --mirrored cannot be used together");
        }
        long clusters = sites.stream().map(Scaffold::clusterOf).distinct().count();
        if (isSuperCluster && (clusters < 2 || clusters < sites.size())) {
            return console.fail(
                    ExitCode.USAGE,
                    "--super-cluster needs at least two sites, whose names differ in more than case, `-` and `_`");
        }
        boolean needsNewest = isMirrored || (isSuperCluster && sites.size() == 2);
        ServerVersion version =
                Objects.requireNonNullElse(requestedVersion, needsNewest ? KnownVersions.newest() : DEFAULT_VERSION);
        if (version.major() != 2 || !ServerFact.SUPPORTED.isTrueFor(version)) {
            return console.fail(ExitCode.USAGE, "--server-version must be 2.9 or a later 2.x version");
        }
        if (isMirrored && sites.size() != 2) {
            return console.fail(ExitCode.USAGE, "--mirrored needs exactly two sites: the primary, then the standby");
        }
        if (isMirrored && !ServerFact.CONSUMERS_CAN_BE_RESET.isTrueFor(version)) {
            return console.fail(ExitCode.USAGE, "--mirrored needs --server-version 2.14 or later");
        }
        Scaffold.Layout layout =
                lifecycle == LifecycleChoice.ssh ? Scaffold.Layout.SSH_HOSTS : Scaffold.Layout.ONE_MACHINE;
        var scaffold = new Scaffold(cluster, sites, serversPerSite, version.toString(), layout);
        String text = render(scaffold);
        String name = outputFile;
        if (name == null || name.equals("-")) {
            console.print(text);
            return ExitCode.OK;
        }
        try {
            Path written = Files.writeString(Path.of(name), text, StandardOpenOption.CREATE_NEW);
            Path schema = written.resolveSibling("topology.schema.json");
            if (!Files.exists(schema, LinkOption.NOFOLLOW_LINKS)) {
                Files.writeString(schema, Resources.schemaText(), StandardOpenOption.CREATE_NEW);
                console.say("Created " + schema + " for editor completion.");
            }
            ignoreLocalFiles(written.resolveSibling(".gitignore"), console);
            String preparation = lifecycle == LifecycleChoice.ssh ? " Replace the example hosts with yours." : "";
            console.say("Created " + name + "." + preparation + " Next: stretchc validate " + name);
            return ExitCode.OK;
        } catch (IOException | InvalidPathException e) {
            throw CommandExitException.cannotWrite(name, e);
        }
    }

    private String render(Scaffold scaffold) {
        if (isSuperCluster) {
            return scaffold.renderSuperCluster(Resources.templates());
        }
        return isMirrored ? scaffold.renderMirrored(Resources.templates()) : scaffold.render(Resources.templates());
    }

    /** Writes a {@code .gitignore}, or names the patterns that an existing one lacks. */
    private static void ignoreLocalFiles(Path gitignore, Console console) throws IOException {
        if (!Files.exists(gitignore, LinkOption.NOFOLLOW_LINKS)) {
            Files.writeString(gitignore, GITIGNORE, StandardOpenOption.CREATE_NEW);
            console.say("Created " + gitignore + ".");
            return;
        }
        List<String> present =
                Files.isRegularFile(gitignore) ? Files.readAllLines(gitignore, StandardCharsets.ISO_8859_1) : List.of();
        List<String> missing = GITIGNORE
                .lines()
                .filter(line -> !line.startsWith("#") && !present.contains(line))
                .toList();
        if (!missing.isEmpty()) {
            console.say("To keep store backups and journals out of Git, add these lines to " + gitignore + ": "
                    + Messages.quoteAll(missing));
        }
    }
}
