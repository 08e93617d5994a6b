package io.stretchc.importer.deployment;

import io.stretchc.compiler.conf.ConfException;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Finds the server in a systemd service, with its drop-in files and its environment. */
final class SystemdUnit {
    private static final Pattern BRACED_VARIABLE = Pattern.compile("\\$\\$|\\$\\{(\\w+)}");
    private static final Pattern SPECIFIER = Pattern.compile("%(.)");

    private final String file;
    private final ReadContext context;

    /** The values of each directive in {@code [Service]}. */
    private final Map<String, List<String>> directives = new HashMap<>();

    private SystemdUnit(String file, ReadContext context) {
        this.file = file;
        this.context = context;
    }

    /** Returns the server of a unit; empty if the unit starts another program. */
    static Optional<DeployedServer> read(String file, String text, ReadContext context) throws ConfException {
        var unit = new SystemdUnit(file, context);
        unit.addDirectives(text);
        for (String dropIn : context.files().list(file + ".d")) {
            if (dropIn.endsWith(".conf")) {
                unit.addDirectives(Objects.requireNonNullElse(context.files().read(dropIn), ""));
            }
        }
        List<String> starts = unit.valuesOf("ExecStart");
        return StartCommand.mentionsServer(starts)
                ? Optional.of(unit.toServer(starts.get(starts.size() - 1)))
                : Optional.empty();
    }

    /** An empty value resets a directive. */
    private void addDirectives(String text) {
        String withoutComments = text.replaceAll("(?m)^[ \t]*[#;].*\\R?", "");
        for (String line : withoutComments.replaceAll("\\\\\r?\n", " ").lines().toList()) {
            String[] nameAndValue = line.split("=", 2);
            if (nameAndValue.length == 2) {
                List<String> values = directives.computeIfAbsent(nameAndValue[0].strip(), name -> new ArrayList<>());
                if (nameAndValue[1].isBlank()) {
                    values.clear();
                } else {
                    values.add(markSpecifiers(nameAndValue[1].strip()));
                }
            }
        }
    }

    /** Specifiers such as {@code %H} and {@code %i} depend on the host and the instance. */
    private static String markSpecifiers(String value) {
        return SPECIFIER
                .matcher(value)
                .replaceAll(specifier -> Matcher.quoteReplacement(
                        specifier.group(1).equals("%") ? "%" : UnknownText.of("{" + specifier.group() + "}")));
    }

    private List<String> valuesOf(String directive) {
        return directives.getOrDefault(directive, List.of());
    }

    private DeployedServer toServer(String command) throws ConfException {
        context.countServers(1, file);
        String name = FilePaths.nameOf(file).replaceFirst("@?\\.service$", "");
        var start = new StartCommand(context, file, "unit " + Messages.quote(name));
        ServerEnvironment environment = readEnvironment();
        for (String preparation : valuesOf("ExecStartPre")) {
            List<String> words = splitCommand(preparation, environment);
            if (!words.isEmpty()) {
                start.checkPreparation(words);
            }
        }
        ServerCommandLine commandLine = start.parse(splitCommand(command, environment), environment);
        String configFile = commandLine.configFile();
        return new DeployedServer(
                new DeployedServer.Identity(file, name, DeployedServer.Platform.HOST_OR_CONTAINER, null, List.of()),
                commandLine,
                environment,
                path -> ServerFiles.readLocal(path, context),
                configFile == null ? null : locateConfiguration(configFile, name));
    }

    private String locateConfiguration(String path, String name) throws ConfException {
        ServerFiles.Content content = findFile(path);
        if (content == null) {
            throw new ConfException(file, Messages.format("""
                    cannot find `%s`, the configuration of server `%s`

                    Copy it next to this file, and run this command again.""", UnknownText.display(path), name));
        }
        return content.origin();
    }

    private ServerFiles.@Nullable Content findFile(String path) throws ConfException {
        return ServerFiles.readLocalOrCopy(FilePaths.resolve(FilePaths.directoryOf(file), path), file, context);
    }

    /** Files override {@code Environment}, wherever they stand. Even an optional one may exist on the host. */
    private ServerEnvironment readEnvironment() throws ConfException {
        var environment = new ServerEnvironment();
        for (String assignments : valuesOf("Environment")) {
            environment.setAll(EnvFile.readAssignments(CommandSplitter.splitLine(assignments)));
        }
        for (String path : valuesOf("EnvironmentFile")) {
            ServerFiles.Content content = findFile(path.replaceFirst("^-", ""));
            if (content == null) {
                environment.addUnknownSource();
            } else {
                environment.setAll(EnvFile.readSystemd(context.countExpansion(content.text(), file)));
            }
        }
        return environment;
    }

    /** systemd expands {@code ${NAME}} anywhere, and splits {@code $NAME} into words where it stands alone. */
    private List<String> splitCommand(String command, ServerEnvironment environment) throws ConfException {
        var words = new ArrayList<String>();
        for (String word : CommandSplitter.splitLine(command.replaceFirst("^[-+!]+", ""))) {
            if (word.matches("\\$\\w+")) {
                words.addAll(CommandSplitter.splitLine(valueOf(word.substring(1), environment)));
                continue;
            }
            var expanded = new StringBuilder();
            Matcher variable = BRACED_VARIABLE.matcher(word);
            while (variable.find()) {
                String value = variable.group(1) == null ? "$" : valueOf(variable.group(1), environment);
                variable.appendReplacement(expanded, Matcher.quoteReplacement(value));
            }
            words.add(variable.appendTail(expanded).toString());
        }
        return words;
    }

    private String valueOf(String name, ServerEnvironment environment) throws ConfException {
        return context.countExpansion(Objects.requireNonNullElse(environment.get(name), UnknownText.of(name)), file);
    }
}
