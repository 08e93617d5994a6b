package io.stretchc.importer.deployment;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A server as a deployment file declares it: its command line, its environment, and the files that it sees. */
public final class DeployedServer {
    /** Where a server runs. */
    public enum Platform {
        HOST_OR_CONTAINER,
        KUBERNETES
    }

    /**
     * What a deployment file says about a server, apart from its configuration.
     *
     * @param name the name of the pod or service, which is used if the configuration has no {@code server_name}
     * @param version the nats-server version; null if the image does not reveal it
     * @param hostNames the names by which the other containers can reach it
     */
    public record Identity(
            String file,
            String name,
            Platform platform,
            @Nullable ServerVersion version,
            List<String> hostNames) {}

    private final Identity identity;
    private final ServerCommandLine commandLine;
    private final ServerEnvironment environment;
    private final ServerFiles files;
    private final ServerFiles.Content configuration;

    /** The path that the server knows each file by, and its text, by the origin of the file. */
    private final Map<String, String> paths = new HashMap<>();

    private final Map<String, String> texts = new HashMap<>();

    /**
     * Creates a server.
     *
     * @param configPath the path of its configuration, which must be among the files; null if it reads none
     */
    DeployedServer(
            Identity identity,
            ServerCommandLine commandLine,
            ServerEnvironment environment,
            ServerFiles files,
            @Nullable String configPath)
            throws ConfException {
        this.identity = identity;
        this.commandLine = commandLine;
        this.environment = environment;
        this.files = files;
        this.configuration = configPath == null
                ? new ServerFiles.Content(identity.file() + "/" + identity.name(), "")
                : Objects.requireNonNull(files.find(configPath));
        paths.put(configuration.origin(), Objects.requireNonNullElse(configPath, ""));
    }

    public Identity identity() {
        return identity;
    }

    /** Returns where the configuration of the server comes from. */
    public String configurationOrigin() {
        return configuration.origin();
    }

    public String configurationText() {
        return configuration.text();
    }

    /** Creates a reader with the files and variables of this server. */
    public ConfReader createReader(ReadContext context) {
        return new ConfReader(new Includes(), name -> environment.resolve(name, context));
    }

    /** Overrides the settings of a configuration with the command line of the server. */
    public void applyCommandLine(ConfBlock conf, ReadContext context) {
        ServerCommandLine credentialsRemoved = commandLine.withoutClientCredentials();
        boolean conflicts = !credentialsRemoved.equals(commandLine) && declaresAccountsOrUsers(conf);
        if (conflicts) {
            context.addUnverified(
                    identity.file(),
                    "`--user`, `--pass` or `--auth` is combined with accounts or users, which no configuration file can"
                            + " express, so the option is left out",
                    "If clients use these credentials, declare them as a user.");
        }
        var location = new Location(identity.file(), 1, null, /* fromEnvironment= */ false);
        (conflicts ? credentialsRemoved : commandLine).applyTo(conf, location);
        reportTemporaryStore(conf, context);
    }

    /** Without {@code store_dir}, nats-server stores its data below {@code TMPDIR}, whereas a topology assumes /tmp. */
    private void reportTemporaryStore(ConfBlock conf, ReadContext context) {
        String directory = environment.get("TMPDIR");
        if (directory != null
                && !UnknownText.isIn(directory)
                && !directory.matches("(/tmp/?)?")
                && ConfNormalizer.normalize(conf).get("jetstream") instanceof ConfBlock jetStream
                && !jetStream.containsKey("store_dir")) {
            context.addUnverified(
                    identity.file(),
                    "`TMPDIR` moves the store of JetStream, which has no `store_dir`",
                    Messages.format("Set `store_dir` to `%s` in the topology.", FilePaths.resolve(directory, "nats")));
        }
    }

    private static boolean declaresAccountsOrUsers(ConfBlock conf) {
        return conf.entrySet().stream()
                .anyMatch(setting -> setting.getValue() instanceof ConfBlock block
                        && (setting.getKey().equalsIgnoreCase("accounts")
                                || (setting.getKey().equalsIgnoreCase("authorization")
                                        && block.keySet().stream().anyMatch("users"::equalsIgnoreCase))));
    }

    /** Resolves includes by the paths that the server sees, but names each file by its origin. */
    private final class Includes implements ConfReader.IncludeSource {
        @Override
        public String locate(String includingFile, String name) throws ConfException {
            String path = FilePaths.normalize(FilePaths.directoryOf(paths.getOrDefault(includingFile, "")) + name);
            ServerFiles.Content content = files.find(path);
            if (content == null) {
                return path;
            }
            paths.put(content.origin(), path);
            texts.put(content.origin(), content.text());
            return content.origin();
        }

        @Override
        public @Nullable String text(String origin) {
            return texts.get(origin);
        }
    }
}
