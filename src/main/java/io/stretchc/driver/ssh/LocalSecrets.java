package io.stretchc.driver.ssh;

import io.stretchc.driver.CompiledServer;
import io.stretchc.driver.HostException;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.text.Messages;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The secrets that this machine has for servers: environment variables, and the files in {@code lifecycle.secrets}. */
final class LocalSecrets {
    private static final int MAX_FILE_BYTES = 4 * 1024 * 1024;

    private final Map<String, String> environment;
    private final Path directory;

    LocalSecrets(Map<String, String> environment, Path directory) {
        this.environment = environment;
        this.directory = directory;
    }

    Optional<String> findValue(String variable) {
        return Optional.ofNullable(environment.get(variable)).filter(value -> !value.isEmpty());
    }

    Optional<SecretContent> findVariable(String name) {
        return findValue(name).map(value -> toLine(name, value));
    }

    /** Returns the line of an environment file, in the one syntax that systemd and the shell read alike. */
    static SecretContent toLine(String name, String value) {
        return SecretContent.of(name + "=\"" + value.replaceAll("[\"\\\\$`]", "\\\\$0") + "\"");
    }

    /** Reads the local copy of a file that a server includes or refers to. */
    Optional<SecretContent> findFile(CompiledServer server, String path) throws HostException {
        for (Path candidate : candidates(server, path)) {
            if (Files.exists(candidate)) {
                try {
                    return Optional.of(new SecretContent(
                            Base64.getEncoder().encodeToString(InputFile.read(candidate, MAX_FILE_BYTES))));
                } catch (InputFile.UnreadableException e) {
                    throw new HostException(Messages.format("Cannot read `%s`: %s.", candidate, e.reason()));
                }
            }
        }
        return Optional.empty();
    }

    /** Returns where the operator puts a file that is specific to the host. */
    Path suggestedPath(CompiledServer server, String path) {
        return candidates(server, path).get(0);
    }

    /** A file is looked up by its name. If a server has several of that name, their full paths tell them apart. */
    private List<Path> candidates(CompiledServer server, String path) {
        long namesakes = Stream.concat(server.files().stream(), server.includes().stream())
                .filter(other -> fileName(other).equals(fileName(path)))
                .count();
        String name = namesakes > 1 ? HostLayout.resolve("/", path).substring(1) : fileName(path);
        return List.of(directory.resolve(server.host()).resolve(name), directory.resolve(name));
    }

    private static String fileName(String path) {
        return path.substring(path.lastIndexOf('/') + 1);
    }
}
