package io.stretchc.application.importer;

import io.stretchc.application.importer.ServerCandidates.Evidence;
import io.stretchc.application.session.Console;
import io.stretchc.compiler.compile.ConfigDigest;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.conf.ConflictingSettings;
import io.stretchc.compiler.conf.InputLimit;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.importer.InputKind;
import io.stretchc.importer.InputKindDetector;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.deployment.DeployedServer;
import io.stretchc.importer.deployment.Deployments;
import io.stretchc.importer.deployment.Deployments.Origin;
import io.stretchc.importer.deployment.ReadContext;
import io.stretchc.importer.deployment.ReleaseNaming;
import io.stretchc.platform.text.Messages;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads server configurations, with their includes, from the files and directories that the user names. Deployment
 * files (Kubernetes, Helm, Compose, systemd) count too, for their command lines and embedded configurations.
 */
public final class ConfFiles {
    /** Matches the compiled configurations of standby servers. */
    private static final Pattern STANDBY_FILE = Pattern.compile("/(arbiters|stand-ins|replacements)/[^/]+$");

    /** Matches a text that may configure or deploy a server, although it cannot be parsed. */
    private static final Pattern SIGN_OF_SERVER =
            Pattern.compile("(?i)jetstream|leafnodes|nats-server|nats(-route)?://|image:.*nats|routes\\W*\\[");

    private final Console console;
    private final LocalFiles files = new LocalFiles();
    private final ReadContext context;
    private final Deployments deployments;
    private final Set<URI> visited = new HashSet<>();
    private final ServerCandidates candidates;

    /** The files in directories that could not be parsed. */
    private final Map<String, ConfException> unparsable = new LinkedHashMap<>();

    /** The named files that have the syntax of a configuration, but not its settings. */
    private final List<String> withoutSettings = new ArrayList<>();

    private long valueCount;

    private ConfFiles(Console console, ReleaseNaming naming) {
        this.console = console;
        this.context = new ReadContext(files, console.environment()::get);
        this.deployments = new Deployments(context, naming);
        this.candidates = new ServerCandidates(files, context, console);
    }

    /** Reads the servers to compare with a cluster, and prints a warning for each part that cannot be compared. */
    public static List<ServerConf> read(List<String> names, ClusterModel cluster, Console console)
            throws ConfException {
        String server = cluster.servers().get(0).name().text();
        var naming = new ReleaseNaming(null, cluster.servers().get(0).cluster(), server);
        return warnAboutUnverified(
                findInput(names, naming, ClusterFilter.ofTopology(cluster), console)
                        .orElseThrow(() -> noConfiguration(names)),
                console);
    }

    /** Reads all servers, and prints a warning for each part that cannot be compared. */
    static List<ServerConf> read(List<String> names, ReleaseNaming naming, Console console) throws ConfException {
        return warnAboutUnverified(readInput(names, naming, console), console);
    }

    private static List<ServerConf> warnAboutUnverified(ServerInput input, Console console) {
        input.unverified().forEach(part -> console.say("Warning: " + part.describe()));
        return input.servers();
    }

    /** Reads the servers of the named cluster, or all. Other files in a directory are skipped with a message. */
    static ServerInput readInput(List<String> names, ReleaseNaming naming, Console console) throws ConfException {
        return findInput(names, naming, console).orElseThrow(() -> noConfiguration(names));
    }

    /** Like {@link #readInput}, for files that need not have a server. */
    static Optional<ServerInput> findInput(List<String> names, ReleaseNaming naming, Console console)
            throws ConfException {
        return findInput(names, naming, ClusterFilter.ofCluster(naming.cluster()), console);
    }

    private static Optional<ServerInput> findInput(
            List<String> names, ReleaseNaming naming, ClusterFilter filter, Console console) throws ConfException {
        var reader = new ConfFiles(console, naming);
        List<ParsedServer> parsed = reader.readServers(names);
        if (parsed.isEmpty() && !reader.context.unverified().isEmpty()) {
            throw noConfiguration(names); // The files seem to have servers, which must not be left out silently.
        }
        return parsed.isEmpty()
                ? Optional.empty()
                : Optional.of(reader.candidates.select(parsed, filter, naming.cluster()));
    }

    private static ConfException noConfiguration(List<String> names) {
        return new ConfException(
                names.get(0), "no nats-server configuration found\n\nPass the configuration file itself.");
    }

    private static ConfException notImportable(String file, InputKind kind) {
        return new ConfException(file, "this is " + kind.describeInsteadOf(InputKind.SERVER_CONFIGURATION));
    }

    private List<ParsedServer> readServers(List<String> names) throws ConfException {
        var namedDeployments = new LinkedHashMap<String, String>();
        for (String name : names) {
            if (Files.isDirectory(LocalFiles.toPath(name))) {
                readDirectory(LocalFiles.toPath(name));
            } else if (!InputKindDetector.VARIABLES_NAME.matcher(name).matches() && isFirstVisit(name)) {
                readNamedFile(name, namedDeployments);
            }
        }
        for (Map.Entry<String, String> file : namedDeployments.entrySet()) {
            if (!deployments.isRecognized(file.getKey())) {
                readUnrecognized(file.getKey(), file.getValue());
            }
        }
        readDeployedServers();
        rejectUnusedEnvFiles(names);
        rejectUnknownFiles();
        reportUnparsableFiles();
        context.notes().forEach(console::say);
        List<ParsedServer> servers = candidates.dropFragments();
        if (servers.isEmpty()) {
            context.unverified().forEach(part -> console.say("Warning: " + part.describe()));
        }
        return servers;
    }

    /** Nothing tells which servers a file of variables is for, unless a deployment file refers to it. */
    private void rejectUnusedEnvFiles(List<String> names) throws ConfException {
        for (String name : names) {
            if (InputKindDetector.VARIABLES_NAME.matcher(name).matches()
                    && !Files.isDirectory(LocalFiles.toPath(name))
                    && !files.isReferenced(name)) {
                throw new ConfException(
                        name,
                        "no Compose file or systemd unit refers to these variables\n\nExport them in this shell, and run this command again without the file.");
            }
        }
    }

    /** A file that a configuration includes may hold nothing but variables. */
    private void rejectUnknownFiles() throws ConfException {
        for (String file : withoutSettings) {
            if (!files.isReferenced(file)) {
                throw notImportable(file, InputKind.UNKNOWN);
            }
        }
    }

    private boolean isFirstVisit(String file) {
        return visited.add(LocalFiles.absolute(file));
    }

    private void readNamedFile(String file, Map<String, String> namedDeployments) throws ConfException {
        String text = LocalFiles.readText(file);
        if (text.isBlank()) {
            throw new ConfException(file, "the file is empty\n\nCopy it from the server's host again.");
        }
        Optional<InputKind> otherKind = InputKindDetector.findNotImportable(file, text);
        if (otherKind.isPresent()) {
            throw notImportable(file, otherKind.get());
        }
        if (!Deployments.hasDeploymentName(file)) {
            readConfiguration(file, text, Origin.NAMED_BY_USER);
            return;
        }
        try {
            deployments.add(file, text, Origin.NAMED_BY_USER);
        } catch (ConfException e) {
            if (e.exceedsLimit() || !file.endsWith(".json")) {
                throw e;
            }
        }
        namedDeployments.put(file, text);
    }

    /** nats-server can read JSON, and does not care about the name of its file. */
    private void readUnrecognized(String file, String text) throws ConfException {
        if (!file.endsWith(".json") && InputKindDetector.detect(file, text) != InputKind.SERVER_CONFIGURATION) {
            throw new ConfException(
                    file,
                    "no nats-server configuration found\n\nSupported deployment files are Kubernetes ConfigMaps and pods, values of the official Helm chart, Compose files and systemd units.");
        }
        readConfiguration(file, text, Origin.NAMED_BY_USER);
    }

    private void readDirectory(Path directory) throws ConfException {
        if (!LocalFiles.findFiles(directory, InputKindDetector.TERRAFORM_NAME).isEmpty()) {
            context.addNote("Skipped the Terraform files in " + Messages.quote(directory.toString()) + ". "
                    + InputKind.TERRAFORM.alternative());
        }
        for (String file : LocalFiles.findCandidates(directory)) {
            Matcher standby = STANDBY_FILE.matcher(file);
            if (standby.find()) {
                console.say("Skipped " + file + ": it configures a standby server. Declare standby servers under `"
                        + standby.group(1).replace('-', '_') + "`.");
            } else if (isFirstVisit(file)) {
                readFoundFile(file);
            }
        }
    }

    private void readFoundFile(String file) throws ConfException {
        String text = null;
        try {
            text = LocalFiles.readText(file);
            Optional<InputKind> otherKind = InputKindDetector.findNotImportable(file, text);
            if (otherKind.isPresent()) {
                context.addNote("Skipped " + Messages.sanitize(file) + ": it is "
                        + otherKind.get().title() + ".");
            } else if (Deployments.hasDeploymentName(file)) {
                deployments.add(file, text, Origin.FOUND_IN_DIRECTORY);
            } else {
                readConfiguration(file, text, Origin.FOUND_IN_DIRECTORY);
            }
        } catch (ConfException e) {
            skipUnparsable(file, text, e);
        }
    }

    /**
     * Skips a file that the user did not name.
     *
     * @param text null if it could not be read
     */
    private void skipUnparsable(String file, @Nullable String text, ConfException error) throws ConfException {
        if (error.exceedsLimit()) {
            throw error;
        }
        if (text == null || SIGN_OF_SERVER.matcher(text).find()) {
            unparsable.put(file, error);
        } else {
            context.addNote("Skipped " + Messages.toOneLine(error.getMessage()));
        }
    }

    /** A file that another one refers to, such as a systemd drop-in, need not be a configuration. */
    private void reportUnparsableFiles() {
        unparsable.forEach((file, error) -> {
            if (!files.isReferenced(file)) {
                context.addSkipped(error);
            }
        });
    }

    private void readConfiguration(String file, String text, Origin origin) throws ConfException {
        var reader = new ConfReader(files::read, context::useShellVariable);
        ConfBlock conf = reader.read(file, text);
        countValues(reader, file);
        if (!InputKindDetector.isServerConfiguration(file, conf)) {
            withoutSettings.add(file);
        }
        ServerConf server = ServerConf.of(file, conf)
                .withDigest(ConfigDigest.of(conf, reader).orElse(null));
        // What a missing include would add is unknown.
        boolean looksLikeServer = ServerConf.isServerConfiguration(conf) || conf.containsKey("include");
        Evidence ofContent = looksLikeServer ? Evidence.TYPICAL_SETTINGS : Evidence.NONE;
        candidates.add(
                ParsedServer.of(server, reader, ConflictingSettings.find(conf)),
                origin == Origin.NAMED_BY_USER ? Evidence.NAMED_BY_USER : ofContent);
    }

    private void readDeployedServers() throws ConfException {
        for (DeployedServer server : deployments.findServers()) {
            candidates.add(parse(server), Evidence.DEPLOYED);
        }
        for (DeployedServer server : deployments.findConfigurationsWithoutPods()) {
            try {
                ParsedServer parsed = parse(server);
                boolean hasOnlyDefaults = parsed.conf().settings().keySet().equals(Set.of("listen"));
                candidates.add(parsed, hasOnlyDefaults ? Evidence.NONE : Evidence.TYPICAL_SETTINGS);
            } catch (ConfException e) {
                skipUnparsable(server.configurationOrigin(), server.configurationText(), e);
            }
        }
    }

    private ParsedServer parse(DeployedServer server) throws ConfException {
        ConfReader reader = server.createReader(context);
        ConfBlock conf = reader.read(server.configurationOrigin(), server.configurationText());
        countValues(reader, server.configurationOrigin());
        List<ConflictingSettings.Conflict> conflicts = ConflictingSettings.find(conf);
        server.applyCommandLine(conf, context);
        return ParsedServer.of(ServerConf.of(server, conf), reader, conflicts);
    }

    private void countValues(ConfReader reader, String file) throws ConfException {
        valueCount += reader.valueCount();
        InputLimit.VALUES_OF_ALL_SERVERS.check(valueCount, file);
    }
}
