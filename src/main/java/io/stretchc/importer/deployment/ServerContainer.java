package io.stretchc.importer.deployment;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A container of Compose or Kubernetes that may run nats-server.
 *
 * @param name the name of the service or container
 * @param image empty if the image is built and has no name
 * @param entrypoint null for that of the image
 * @param command null for that of the image
 */
record ServerContainer(
        String name,
        String image,
        @Nullable List<String> entrypoint,
        @Nullable List<String> command) {
    private static final Pattern SERVER_IMAGE = Pattern.compile("(?:.*/)?nats(?:-server)?(?::[^/]*|@.*)?");
    private static final Pattern OTHER_DOCKER_HUB_ACCOUNT =
            Pattern.compile("(docker\\.io/)?(?!(library|natsio|synadia|localhost)/)[\\w-]+/");
    private static final Pattern IMAGE_VERSION = Pattern.compile("[^@]*:v?(?<minor>\\d+\\.\\d+)(?<patch>\\.\\d+)?.*");
    private static final Pattern SERVER_NAME = Pattern.compile("(?i)nats[-_]?(server|node|js)?[-_]?\\d*");
    private static final Pattern IMAGE_VARIABLE = Pattern.compile("(?i)NATS(_SERVER)?_IMAGE\\w*");

    /** Programs that run beside nats-server, and have its name in theirs. */
    private static final Pattern OTHER_PROGRAM =
            Pattern.compile("reloader|exporter|surveyor|nats-box|streaming|controller|operator");

    /** Returns the words in a list, or null for any other value. */
    static @Nullable List<String> wordsOf(JsonNode list) {
        return list.isArray() ? list.valueStream().map(JsonNode::asText).toList() : null;
    }

    /** Returns whether the image or the command shows that the container runs nats-server. */
    boolean isServer() {
        return SERVER_IMAGE.matcher(image).matches()
                || (StartCommand.mentionsServer(words())
                        && !OTHER_PROGRAM.matcher(image).find());
    }

    /** Returns whether a container with another image seems to run nats-server, by its name and its arguments. */
    boolean resemblesServer() {
        if (OTHER_PROGRAM.matcher(image).find()) {
            return false;
        }
        ServerCommandLine arguments = ServerCommandLine.parse(words());
        boolean hasNatsInName = (name + image).toLowerCase(Locale.ROOT).contains("nats");
        return arguments.isTypicalOfServer()
                || SERVER_NAME.matcher(name).matches()
                || UnknownText.variablesIn(image).stream().anyMatch(IMAGE_VARIABLE.asMatchPredicate())
                || (hasNatsInName
                        && arguments.configFile() != null
                        && arguments.refusedArguments().isEmpty());
    }

    /** Returns the version with which the tag of the image starts, or null. For {@code 2.10}, it is the newest patch. */
    @Nullable
    ServerVersion version(ReadContext context) {
        Matcher tag = IMAGE_VERSION.matcher(image);
        if (!SERVER_IMAGE.matcher(image).matches() || !tag.matches()) {
            return null;
        }
        if (tag.group("patch") != null) {
            return ServerVersion.parse(tag.group("minor") + tag.group("patch")).orElse(null);
        }
        Optional<ServerVersion> newest = KnownVersions.newestOfEachMinor().stream()
                .filter(version -> (version.major() + "." + version.minor()).equals(tag.group("minor")))
                .findFirst();
        newest.ifPresent(version -> context.addNote(Messages.format(
                "The image `%s` names no patch version, so %s is assumed.", UnknownText.display(image), version)));
        return newest.orElse(null);
    }

    private List<String> words() {
        return Stream.of(entrypoint, command)
                .filter(Objects::nonNull)
                .flatMap(List::stream)
                .toList();
    }

    /**
     * Returns the server that this container runs.
     *
     * @param start reads its command
     * @param workingDirectory the directory for a relative path of the configuration; empty for that of the image
     */
    DeployedServer toServer(
            DeployedServer.Identity identity,
            StartCommand start,
            ServerEnvironment environment,
            ServerFiles files,
            String workingDirectory)
            throws ConfException {
        reportUnknownImage(start);
        boolean usesDefaultCommand = entrypoint == null && command == null;
        ServerCommandLine commandLine = start.parse(words(), environment);
        String named = usesDefaultCommand ? findDefaultConfiguration(start, files) : commandLine.configFile();
        String path = named == null ? null : FilePaths.resolve("/" + workingDirectory, named);
        if (path != null && files.find(path) == null) {
            String reason = files.explainAbsence(path)
                    .map(source -> " " + source)
                    .orElse(", which exists only in its container"
                            + "\n\nCopy the configuration out of the container, and import that file.");
            throw new ConfException(
                    identity.file(), start.subject() + " reads " + Messages.quote(UnknownText.display(path)) + reason);
        }
        return new DeployedServer(identity, commandLine, environment, files, path);
    }

    private void reportUnknownImage(StartCommand start) {
        if (isOfficialImage() || replacesEntrypoint()) {
            return;
        }
        if (UnknownText.isIn(image)) {
            start.context()
                    .addUnverified(
                            start.file(),
                            "the image of " + start.subject() + " depends on "
                                    + Messages.quoteAllWithSuffix(
                                            UnknownText.variablesIn(image), ", which is", ", which are")
                                    + " not set",
                            "Set the variable, in this shell or in `.env`, and import again.");
        } else {
            reportOwnImage(start);
        }
    }

    /** Reports an image that is not the official one, unless its entrypoint does not run. */
    void reportOwnImage(StartCommand start) {
        if (!replacesEntrypoint()) {
            start.context()
                    .addUnverified(
                            start.file(),
                            start.subject() + " does not use the official image, so its entrypoint may add settings",
                            StartCommand.UNKNOWN_PROGRAM_FIX);
        }
    }

    /** Another registry may mirror the official image under any path, but another account of Docker Hub does not. */
    private boolean isOfficialImage() {
        return SERVER_IMAGE.matcher(image).matches()
                && !image.contains("bitnami")
                && !OTHER_DOCKER_HUB_ACCOUNT.matcher(image).lookingAt();
    }

    private boolean replacesEntrypoint() {
        return entrypoint != null && StartCommand.mentionsServer(entrypoint);
    }

    /** Returns the file that the official image reads without arguments, which depends on its variant. */
    private String findDefaultConfiguration(StartCommand start, ServerFiles files) throws ConfException {
        List<String> paths = image.contains("alpine")
                ? List.of("/etc/nats/nats-server.conf", "/nats-server.conf")
                : List.of("/nats-server.conf", "/etc/nats/nats-server.conf");
        if (files.find(paths.get(0)) != null) {
            return paths.get(0);
        }
        if (files.find(paths.get(1)) == null) {
            throw new ConfException(
                    start.file(),
                    start.subject() + " uses the configuration built into its image "
                            + Messages.quote(UnknownText.display(image))
                            + "\n\nCopy the configuration out of the container, and import that file.");
        }
        start.context()
                .addUnverified(
                        start.file(),
                        start.subject()
                                + Messages.format(" mounts `%s`, but its image reads `%s`", paths.get(1), paths.get(0)),
                        Messages.format("If the server is to read this file, start it with `-c %s`.", paths.get(1)));
        return paths.get(1);
    }
}
