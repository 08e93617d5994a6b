package io.stretchc.driver;

import io.stretchc.compiler.compile.PeerUrls;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.run.Undo;
import io.stretchc.recovery.simulate.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Controls servers with the commands that the topology declares under {@code lifecycle}. A command is run as an
 * argument list, without a shell, so that a name can never inject a second command. Actions without a command are left
 * to the operator.
 *
 * @param cluster the servers of the topology, and those that the plan removes
 * @param formerConfigurations the configurations of servers that the plan removes, which are no longer compiled
 * @param newStores the servers that the plan deploys for the first time, or gives another {@code store_dir}
 * @param version the version that the cluster runs, and that new servers get
 * @param configDirectory the directory of the compiled configurations
 * @param runName the value of {@code {run}}: the time of this apply and the id of its plan
 * @param searchPath the value of the variable PATH
 * @param manualDriver the driver for actions without a command
 * @param emptyStores asked before a start that needs an empty store, if there is no {@code set_aside} command
 */
public record CommandDriver(
        Lifecycle lifecycle,
        ClusterModel cluster,
        Map<ServerName, String> formerConfigurations,
        Set<ServerName> newStores,
        ServerVersion version,
        Path configDirectory,
        String runName,
        String searchPath,
        Driver manualDriver,
        EmptyStoreConfirmation emptyStores)
        implements ServerRuntime {
    private static final Logger LOG = LoggerFactory.getLogger(CommandDriver.class);
    private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(10);

    /** A store can have terabytes. */
    private static final Duration COPY_TIMEOUT = Duration.ofHours(12);

    private static final List<Capability> COMMAND_ORDER = List.of(
            Capability.INSTALL,
            Capability.DEPLOY,
            Capability.STOP,
            Capability.SET_ASIDE_STORE,
            Capability.START,
            Capability.RELOAD,
            Capability.COPY_STORE);

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{(server|site|host|store|run|version|config)}");
    /**
     * A command of the {@code lifecycle}, with its placeholders. The template is empty if the topology omits the key.
     */
    private record LifecycleCommand(String key, List<String> template) {
        boolean isDeclared() {
            return !template.isEmpty();
        }
    }

    @Override
    public Set<Capability> capabilities() {
        return Capability.declaredBy(lifecycle);
    }

    /** Only the operator's own command can see a server's store and variables. */
    @Override
    public List<HostProblem> preflight(List<Step> steps) {
        List<Action> actions = steps.stream()
                .map(Step::action)
                .filter(action -> action.restartedServer() != null
                        || (action.startedServer() != null && !action.needsEmptyStore()))
                .filter(action -> !newStores.contains(serverOf(action))
                        && findManualReason(action).isEmpty())
                .toList();
        var check = new LifecycleCommand("check", lifecycle.check());
        if (!actions.isEmpty() && !check.isDeclared()) {
            return List.of(HostProblem.of(cluster.name(), HostProblem.Kind.NOT_CHECKED, """
                    It was not checked that the servers can start with their stores, because the topology has no \
                    `lifecycle.check`."""));
        }
        var problems = new ArrayList<HostProblem>();
        for (Action action : actions) {
            ServerModel model = findServer(serverOf(action), action.role()).orElseThrow();
            ServerVersion started = Objects.requireNonNullElse(action.installs(), version);
            if (runCommand(check, model, started, COMMAND_TIMEOUT) instanceof Outcome.Failed failed) {
                problems.add(new HostProblem(
                        model.host(),
                        HostProblem.Kind.CONFIGURATION,
                        Messages.format("Server `%s` may not start as it is.", model.name()) + " " + failed.why()));
            }
        }
        return problems;
    }

    @Override
    public Outcome start(StartServer action) {
        if (!needsEmptyStoreConfirmation(action)) {
            return runStartCommands(action);
        }
        ServerModel model = findServer(action.server(), action.role()).orElseThrow();
        if (!emptyStores.confirms(action, model)) {
            return new Outcome.Failed(Messages.format("""
                    Server `%s` was not started: its store `%s` on host `%s` was not confirmed to be empty. Rename
                    the store if it contains files, then pass `--stores-empty`.""", model.name(), model.storeDir(), model.host()));
        }
        return withRemark(
                runStartCommands(action),
                "The operator confirmed that the store is empty; stretchc did not verify it.");
    }

    /** The commands may need no compiled file on this machine. A later step waits if the stand-in then lacks its ban. */
    private Outcome runStartCommands(StartServer action) {
        return execute(
                action,
                () -> manualDriver.start(action),
                file -> Files.exists(file) ? ServerFile.updateCampaignBan(file, action) : new Outcome.Acted(""));
    }

    /** Returns whether the commands would start a server that needs an empty store on whatever store it has. */
    public boolean needsEmptyStoreConfirmation(Action action) {
        return Capability.needsEmptyStoreConfirmation(action, lifecycle)
                && findManualReason(action).isEmpty();
    }

    private static Outcome withRemark(Outcome outcome, String remark) {
        return outcome instanceof Outcome.Acted acted ? new Outcome.Acted(acted.what() + "\n" + remark) : outcome;
    }

    @Override
    public Outcome stop(StopServer action) {
        Outcome stopped = execute(action, () -> manualDriver.stop(action));
        String text = formerConfigurations.get(action.server());
        if (stopped instanceof Outcome.Acted && text != null) {
            findServer(action.server(), action.role()).ifPresent(m -> ServerFile.deleteIfUnedited(configFile(m), text));
        }
        return stopped;
    }

    @Override
    public Outcome restart(RestartServer action, boolean isReachable) {
        return execute(
                action,
                () -> manualDriver.restart(action, isReachable),
                file -> ServerFile.updateFeatureFlag(file, action));
    }

    @Override
    public Outcome upgrade(UpgradeServer action, boolean isReachable) {
        return execute(
                action,
                () -> manualDriver.upgrade(action, isReachable),
                file -> ServerFile.updateFeatureFlag(file, action));
    }

    /**
     * Changes the tags in the compiled file. The {@code reload} command then deploys the file and reloads the server.
     */
    @Override
    public Outcome retag(RetagServer action) {
        return execute(
                action,
                () -> manualDriver.retag(action),
                file -> action.liftsBan()
                        ? ServerFile.updateCampaignBan(file, action)
                        : writeTags(file, action.server(), action.tags()));
    }

    @Override
    public Outcome configure(ConfigureServer action, boolean isReachable) {
        return execute(
                action,
                () -> manualDriver.configure(action, isReachable),
                file -> writeTags(file, action.server(), action.tags()));
    }

    private Outcome writeTags(Path file, ServerName server, List<String> tags) {
        Optional.ofNullable(formerConfigurations.get(server))
                .ifPresent(text -> ServerFile.recreateIfMissing(file, text));
        return ServerFile.retag(file, server, tags);
    }

    /** Does nothing, since the {@code reload} command ran as part of {@link #retag} or {@link #configure}. */
    @Override
    public Outcome reload(ServerName server) {
        return new Outcome.Acted("Reloaded the server.");
    }

    @Override
    public boolean revert(ServerName server) {
        LifecycleCommand command = commandFor(Capability.REVERT);
        Optional<ServerModel> model = findServer(server, Role.SERVER);
        return command.isDeclared()
                && model.isPresent()
                && runCommand(command, model.get(), version, COMMAND_TIMEOUT) instanceof Outcome.Acted;
    }

    @Override
    public Undo rollBack(Action action, @Nullable Instant loadedAt) {
        Optional<ServerModel> model = findServer(serverOf(action), action.role());
        return model.isEmpty() || findManualReason(action).isPresent()
                ? manualDriver.rollBack(action, loadedAt)
                : new Rollback(runName, new CommandedServer(model.get(), action)).undo(action);
    }

    /** What the commands can undo of one action. */
    private final class CommandedServer implements Rollback.Target {
        private final ServerModel model;
        private final Action action;

        CommandedServer(ServerModel model, Action action) {
            this.model = model;
            this.action = action;
        }

        @Override
        public String describe() {
            return "server " + Messages.quote(model.name());
        }

        @Override
        public Optional<String> findObstacle() {
            return findUndoing().stream()
                    .filter(command -> !command.isDeclared())
                    .map(command -> "the topology has no `lifecycle." + command.key() + "`")
                    .findFirst();
        }

        @Override
        public boolean canUndo(String planId) {
            return !findUndoing().isEmpty();
        }

        private List<LifecycleCommand> findUndoing() {
            Set<Capability> used = Capability.requiredBy(action);
            var commands = new ArrayList<LifecycleCommand>();
            if (used.contains(Capability.INSTALL)) {
                commands.add(commandFor(Capability.INSTALL));
            }
            if (used.contains(Capability.DEPLOY) || used.contains(Capability.RELOAD)) {
                commands.add(commandFor(Capability.REVERT));
            }
            return commands;
        }

        @Override
        public void restorePrevious() throws HostException {
            for (LifecycleCommand command : findUndoing()) {
                if (run(command) instanceof Outcome.Failed failed) {
                    throw new HostException(failed.why());
                }
            }
        }

        /** The server may have exited, and a command that stops it may then fail. */
        @Override
        public StartResult restart() {
            var unused = run(commandFor(Capability.STOP));
            return run(commandFor(Capability.START)) instanceof Outcome.Failed failed
                    ? new StartResult.Down("  " + failed.why())
                    : new StartResult.Up();
        }

        private Outcome run(LifecycleCommand command) {
            return runCommand(command, model, action.replacedVersion().orElse(version), COMMAND_TIMEOUT);
        }
    }

    @Override
    public Outcome copy(ServerName server) {
        return withRemark(
                execute(new CopyStores(List.of(server)), () -> manualDriver.copy(server)),
                "The command succeeded; stretchc did not verify the store backup.");
    }

    /** Predicts a manual step, or a failure because a program or a compiled configuration is missing. */
    @Override
    public Optional<Outcome> foreseen(Action action) {
        if (!action.serversToCopy().isEmpty() && !copies()) {
            return Optional.empty(); // the approval asks the operator about manual copies
        }
        Optional<String> reason = findManualReason(action);
        if (reason.isPresent()) {
            return Optional.of(new Outcome.ByPerson(reason.get()));
        }
        ServerModel model = findServer(serverOf(action), action.role()).orElseThrow();
        List<LifecycleCommand> commands = commandsFor(action);
        for (LifecycleCommand command : commands) {
            String program = substitute(command.template(), model, version).get(0);
            if (!isExecutable(program)) {
                return Optional.of(new Outcome.Failed(describeMissingProgram(program)));
            }
        }
        boolean needsFile = action.retaggedServer() != null
                || commands.stream()
                        .flatMap(command -> command.template().stream())
                        .anyMatch(word -> word.contains("{config}"));
        boolean hasFile = formerConfigurations.containsKey(model.name()) || Files.isRegularFile(configFile(model));
        return needsFile && !hasFile ? Optional.of(ServerFile.missingFailure(configFile(model))) : Optional.empty();
    }

    /** Returns the commands that an action needs, in the order in which they run, whether or not they are declared. */
    private List<LifecycleCommand> commandsFor(Action action) {
        Set<Capability> needed = Capability.requiredBy(action);
        // A standby that only votes starts with the binary that its host has, so that a failover is not delayed.
        boolean startsDataServer = action.startedServer() != null
                && action.role() != null
                && !action.role().votesOnly();
        if (startsDataServer && capabilities().contains(Capability.INSTALL)) {
            needed.add(Capability.INSTALL);
        }
        boolean startsWithBan =
                action.campaignBan().filter(groups -> !groups.isEmpty()).isPresent();
        if (startsWithBan && capabilities().contains(Capability.DEPLOY)) {
            needed.add(Capability.DEPLOY);
        }
        if ((action.needsEmptyStore() && capabilities().contains(Capability.SET_ASIDE_STORE))
                || action.restartsEmpty()) {
            needed.add(Capability.SET_ASIDE_STORE);
        }
        return COMMAND_ORDER.stream()
                .filter(needed::contains)
                .map(this::commandFor)
                .toList();
    }

    private LifecycleCommand commandFor(Capability capability) {
        return new LifecycleCommand(capability.lifecycleKey(), capability.commandIn(lifecycle));
    }

    /** Explains why an action is a manual step; empty if the commands can perform it. */
    private Optional<String> findManualReason(Action action) {
        List<String> missingKeys = commandsFor(action).stream()
                .filter(command -> !command.isDeclared())
                .map(command -> "`lifecycle." + command.key() + "`")
                .toList();
        if (!missingKeys.isEmpty()) {
            return Optional.of("the topology has no " + String.join(" and no ", missingKeys));
        }
        Optional<ServerModel> model = findServer(serverOf(action), action.role());
        if (model.isEmpty()) {
            return Optional.of(Messages.format("""
                    server `%s` is no longer in the topology, so its host is unknown; create the plan with
                    `--from OLD` to take it from the previous topology""", serverOf(action)));
        }
        boolean isStandbyOnSharedHost = model.get().role() != Role.SERVER && cluster.sharesHost(model.get());
        return lifecycle.assumesOneServerPerHost() && isStandbyOnSharedHost
                ? Optional.of("the host runs several servers, and the `lifecycle` commands do not use `{server}`")
                : Optional.empty();
    }

    private static ServerName serverOf(Action action) {
        return Objects.requireNonNullElseGet(
                action.server(), () -> action.serversToCopy().get(0));
    }

    private Outcome execute(Action action, Supplier<Outcome> manualFallback) {
        return execute(action, manualFallback, file -> new Outcome.Acted(""));
    }

    /**
     * Runs the commands of an action until one fails.
     *
     * @param manualFallback is used instead if the commands cannot perform the action
     * @param fileChange edits the compiled configuration before the first command
     */
    private Outcome execute(Action action, Supplier<Outcome> manualFallback, Function<Path, Outcome> fileChange) {
        if (findManualReason(action).isPresent()) {
            return manualFallback.get();
        }
        ServerModel model = findServer(serverOf(action), action.role()).orElseThrow();
        Outcome fileOutcome = fileChange.apply(configFile(model));
        if (!(fileOutcome instanceof Outcome.Acted fileChanged)) {
            return fileOutcome;
        }
        ServerVersion targetVersion = Objects.requireNonNullElse(action.installs(), version);
        Duration timeout = action.serversToCopy().isEmpty() ? COMMAND_TIMEOUT : COPY_TIMEOUT;
        var commandLines = new ArrayList<String>();
        for (LifecycleCommand command : commandsFor(action)) {
            Outcome outcome = runCommand(command, model, targetVersion, timeout);
            if (!(outcome instanceof Outcome.Acted acted)) {
                return outcome;
            }
            commandLines.add(acted.what());
        }
        String summary = "Ran: " + String.join("; ", commandLines);
        return new Outcome.Acted(fileChanged.what().isEmpty() ? summary : fileChanged.what() + " " + summary + ".");
    }

    private Path configFile(ServerModel model) {
        return configDirectory.resolve(cluster.directory()).resolve(model.configPath());
    }

    /** Finds a server by name. A stand-in has the name of its original, so the one with the given role is preferred. */
    private Optional<ServerModel> findServer(ServerName name, @Nullable Role role) {
        Role wanted = Objects.requireNonNullElse(role, Role.SERVER);
        return cluster.all().filter(m -> m.name().equals(name)).min(Comparator.comparing(m -> m.role() != wanted));
    }

    private boolean isExecutable(String program) {
        if (program.contains("/") || program.contains(File.separator)) {
            return Files.isExecutable(Path.of(program));
        }
        return Stream.of(searchPath.split(File.pathSeparator, -1))
                .flatMap(d -> Stream.of(Path.of(d, program), Path.of(d, program + ".exe")))
                .anyMatch(Files::isExecutable);
    }

    private static String describeMissingProgram(String program) {
        return "Cannot run the `lifecycle` command " + Messages.quote(program)
                + ". Check that it exists and is executable.";
    }

    /** Substitutes the placeholders of a command in one pass, so that a value is never expanded again. */
    private List<String> substitute(List<String> template, ServerModel model, ServerVersion targetVersion) {
        Function<MatchResult, String> replacer =
                match -> Matcher.quoteReplacement(placeholderValue(match.group(1), model, targetVersion));
        return template.stream()
                .map(word -> PLACEHOLDER.matcher(word).replaceAll(replacer))
                .toList();
    }

    private String placeholderValue(String name, ServerModel model, ServerVersion targetVersion) {
        return switch (name) {
            case "server" -> model.name().text();
            case "site" -> String.valueOf(model.declaredSite());
            case "host" -> model.host();
            case "store" -> model.storeDir();
            case "run" -> runName;
            case "version" -> targetVersion.toString();
            case "config" -> configFile(model).toString();
            default -> throw new IllegalArgumentException(name);
        };
    }

    /** Runs one command. On success, the text of the outcome is the command line with secrets hidden. */
    private Outcome runCommand(
            LifecycleCommand lifecycleCommand, ServerModel model, ServerVersion targetVersion, Duration timeout) {
        List<String> words = substitute(lifecycleCommand.template(), model, targetVersion);
        Map<String, String> environment = new ProcessBuilder().environment();
        environment.putAll(PeerUrls.derive(cluster, model, environment::get));
        var output = CommandTranscript.of(cluster, environment);
        String command = output.commandLine(words);
        // The arguments are not logged, since they may contain a secret in a form that the transcript does not know.
        LOG.debug("Running lifecycle.{} for {}", lifecycleCommand.key(), model.name());
        ProcessResult result =
                new ProcessRunner(environment).run(words, Path.of("").toAbsolutePath(), timeout);
        return switch (result.ending()) {
            case NOT_STARTED -> new Outcome.Failed(describeMissingProgram(words.get(0)));
            case TIMED_OUT ->
                failed(command, output.tail(result), "timed out after " + timeout.toMinutes() + " minutes");
            case EXITED ->
                result.isSuccess()
                        ? new Outcome.Acted(command)
                        : failed(command, output.tail(result), "exited with code " + result.exitCode());
        };
    }

    private static Outcome failed(String command, String tail, String ending) {
        String subject = "The command `" + command + "` ";
        return new Outcome.Failed(
                tail.isEmpty()
                        ? subject + ending + ", and printed nothing."
                        : subject + ending + ". Last lines of its output:\n" + tail);
    }
}
