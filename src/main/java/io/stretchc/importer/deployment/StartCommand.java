package io.stretchc.importer.deployment;

import io.stretchc.compiler.conf.ConfException;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Finds the arguments of nats-server in the command that starts a container or a unit, also behind a shell. Any other
 * program may change the server's files or arguments, and is reported.
 *
 * @param subject the service, pod or unit, as the start of a sentence
 */
record StartCommand(ReadContext context, String file, String subject) {
    static final String UNKNOWN_PROGRAM_FIX =
            "Add what it changes to the topology, or import the files of a running server.";

    private static final Set<String> SHELLS = Set.of("sh", "bash", "ash", "dash");

    /** Programs that pass their arguments on unchanged. The first is that of the official Alpine image. */
    private static final Set<String> LAUNCHERS = Set.of("docker-entrypoint.sh", "exec", "tini", "dumb-init", "--");

    /** Programs that do not change the content of a file or a variable, unless their output is redirected. */
    private static final Set<String> HARMLESS =
            Set.of("set", "echo", "sleep", "mkdir", "chown", "chmod", "ulimit", "wait", "true", "ls", "cat");

    private static final Pattern SERVER_PROGRAM = Pattern.compile("(.*/)?nats-server(\\.exe)?");
    private static final Pattern MENTION_OF_SERVER = Pattern.compile("(?<![\\w.-])nats-server(?![\\w./:-])");

    /** Returns whether a command, or a script in it, names the program nats-server. */
    static boolean mentionsServer(List<String> words) {
        return words.stream().anyMatch(word -> MENTION_OF_SERVER.matcher(word).find());
    }

    /** Returns the command line of the server. Bare options are taken for those of nats-server. */
    ServerCommandLine parse(List<String> words, ServerEnvironment environment) throws ConfException {
        List<String> arguments = findArguments(withoutLaunchers(words), environment);
        ServerCommandLine commandLine = ServerCommandLine.parse(arguments);
        commandLine
                .refusedArguments()
                .forEach(argument -> context.addUnverified(
                        file,
                        subject + " starts nats-server with " + argument,
                        "nats-server does not start with such an argument. Correct it."));
        for (String argument : arguments) {
            if (UnknownText.isIn(argument) && !isSecretFromEnvironment(argument, commandLine, environment)) {
                List<String> variables = UnknownText.variablesIn(argument).stream()
                        .map(name -> "$" + name)
                        .toList();
                context.addUnverified(
                        file,
                        "an argument of " + subject + " depends on " + Messages.quoteAll(variables)
                                + ", whose value is unknown",
                        "Set the variable, or write its value into a copy of the file, and import again.");
            }
        }
        return commandLine;
    }

    /** The topology refers to a password by its variable, and so does not need the value. */
    private static boolean isSecretFromEnvironment(
            String argument, ServerCommandLine commandLine, ServerEnvironment environment) {
        String value = argument.substring(argument.indexOf('=') + 1);
        List<String> settings = commandLine.options().entrySet().stream()
                .filter(option -> option.getValue().equals(value))
                .map(Map.Entry::getKey)
                .toList();
        return !settings.isEmpty()
                && Set.of("authorization.password", "authorization.token").containsAll(settings)
                && UnknownText.asVariable(value)
                        .map(environment::get)
                        .filter(value::equals)
                        .isPresent();
    }

    /** Reports a command that runs before the server, unless it is known to be harmless. */
    void checkPreparation(List<String> command) {
        boolean isHarmless = !command.contains(CommandSplitter.REDIRECTION)
                && (HARMLESS.contains(FilePaths.nameOf(command.get(0))) || isServer(command.get(0)));
        if (!isHarmless) {
            reportUnknownProgram(command.get(0));
        }
    }

    private List<String> findArguments(List<String> words, ServerEnvironment environment) throws ConfException {
        if (words.isEmpty() || !SHELLS.contains(FilePaths.nameOf(words.get(0)))) {
            return findDirectArguments(words);
        }
        for (int i = 1; i + 1 < words.size(); i++) {
            if (words.get(i).matches("-[a-z]*c[a-z]*")) {
                return findArgumentsInScript(words.get(i + 1), environment);
            }
        }
        return findDirectArguments(words);
    }

    private List<String> findArgumentsInScript(String script, ServerEnvironment environment) throws ConfException {
        List<String> server = null;
        for (List<String> command :
                new ShellScript(environment, StartCommand::startsServer).read(script, context, file)) {
            if (startsServer(command)) {
                if (server != null) {
                    reportUnknownProgram("nats-server");
                }
                server = withoutLaunchers(command);
            } else {
                checkPreparation(command);
            }
        }
        if (server == null) {
            reportUnknownProgram("sh");
            return List.of();
        }
        return findDirectArguments(server.stream()
                .takeWhile(word -> !word.equals(CommandSplitter.REDIRECTION))
                .toList());
    }

    private static boolean startsServer(List<String> command) {
        return command.stream().anyMatch(StartCommand::isServer)
                && !command.contains("-t")
                && !HARMLESS.contains(command.get(0));
    }

    private List<String> findDirectArguments(List<String> words) {
        if (words.isEmpty() || ServerCommandLine.isOption(words.get(0))) {
            return words;
        }
        if (isServer(words.get(0))) {
            return words.subList(1, words.size());
        }
        reportUnknownProgram(words.get(0));
        boolean namesServer = words.stream().anyMatch(StartCommand::isServer);
        return words.stream()
                .dropWhile(word -> namesServer && !isServer(word))
                .dropWhile(word -> !ServerCommandLine.isOption(word))
                .toList();
    }

    private void reportUnknownProgram(String program) {
        String withoutAssignedValue = UnknownText.display(program).replaceFirst("(?s)=.*", "=...");
        context.addUnverified(
                file,
                subject + " runs " + Messages.quote(withoutAssignedValue)
                        + ", which may change the server's configuration, variables or arguments",
                UNKNOWN_PROGRAM_FIX);
    }

    private static List<String> withoutLaunchers(List<String> words) {
        return words.stream()
                .dropWhile(word -> LAUNCHERS.contains(FilePaths.nameOf(word)))
                .toList();
    }

    private static boolean isServer(String word) {
        return SERVER_PROGRAM.matcher(word).matches();
    }
}
