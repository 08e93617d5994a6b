package io.stretchc.driver;

import static io.stretchc.recovery.steps.Trait.SPARES_OLDER_SERVERS;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.Lifecycle;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.process.ProcessResult;
import io.stretchc.platform.process.ProcessRunner;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.ClusterAction.CopyStores;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.RestartServer;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.StartServer;
import io.stretchc.recovery.steps.StopServer;
import io.stretchc.recovery.steps.UpgradeServer;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Runs the topology's own commands. They go to the operating system as argument lists, without a shell, so that a name can never become a second command. What the topology has no command for, a person does.
 *
 * @param cluster the servers of the topology, and those that leave
 * @param former the configurations of the servers that leave, which the compiled files no longer have
 * @param version the release that the cluster runs, and that new servers get
 * @param out the directory of the configurations
 * @param run when a plan is applied, and which: a part of the names of copies
 * @param programs the directories of programs, as in the variable PATH
 * @param person the driver for actions without a command
 * @param emptyStores asked before a start that needs an empty store, if no command sets the store aside
 */
public record CommandDriver(
        Lifecycle lifecycle,
        ClusterModel cluster,
        Map<ServerName, String> former,
        ServerVersion version,
        Path out,
        String run,
        String programs,
        Driver person,
        EmptyStoreConfirmation emptyStores)
        implements Driver {
    private static final Duration TIME_LIMIT = Duration.ofMinutes(10);

    /** A store can have terabytes. */
    private static final Duration COPY_TIME_LIMIT = Duration.ofHours(12);

    private static final Pattern PLACE = Pattern.compile("\\{(server|site|host|store|run|version|config)}");

    @Override
    public boolean copies() {
        return !lifecycle.copy().isEmpty();
    }

    @Override
    public Outcome start(StartServer action) {
        if (!needsEmptyStoreConfirmation(action)) {
            return carryOut(action, () -> person.start(action));
        }
        ServerModel model = model(action.server(), action.role()).orElseThrow();
        if (!emptyStores.confirms(action, model)) {
            return new Outcome.Failed(Messages.text("""
                    `%s` was not started: nobody has confirmed that its store `%s` on `%s` is empty. Rename the store if
                    it has any files, and give `--stores-empty`.""", model.name(), model.storeDir(), model.host()));
        }
        return withRemark(
                carryOut(action, () -> person.start(action)),
                "stretchc has not checked the store; the operator confirmed that it is empty.");
    }

    /** Returns whether the commands would start a server that needs an empty store on whatever store it has. */
    public boolean needsEmptyStoreConfirmation(Action action) {
        return action.needsEmptyStore()
                && lifecycle.setAside().isEmpty()
                && byPerson(action).isEmpty();
    }

    private static Outcome withRemark(Outcome outcome, String remark) {
        return outcome instanceof Outcome.Acted acted ? new Outcome.Acted(acted.what() + "\n" + remark) : outcome;
    }

    @Override
    public Outcome stop(StopServer action) {
        Outcome stopped = carryOut(action, () -> person.stop(action));
        String text = former.get(action.server());
        if (stopped instanceof Outcome.Acted && text != null) {
            model(action.server(), action.role()).ifPresent(m -> ServerFile.remove(file(m), text));
        }
        return stopped;
    }

    @Override
    public Outcome restart(RestartServer action, boolean answers) {
        return carryOut(action, () -> person.restart(action, answers));
    }

    @Override
    public Outcome upgrade(UpgradeServer action, boolean answers) {
        return carryOut(action, () -> person.upgrade(action, answers), file -> ServerFile.guard(file, action));
    }

    /** Changes the compiled file; the command brings it to the server and makes the server read it. */
    @Override
    public Outcome retag(RetagServer action) {
        return carryOut(action, () -> person.retag(action), file -> tagged(file, action.server(), action.tags()));
    }

    @Override
    public Outcome configure(ConfigureServer action, boolean answers) {
        return carryOut(
                action, () -> person.configure(action, answers), file -> tagged(file, action.server(), action.tags()));
    }

    private Outcome tagged(Path file, ServerName server, List<String> tags) {
        Optional.ofNullable(former.get(server)).ifPresent(text -> ServerFile.keep(file, text));
        return ServerFile.retag(file, server, tags);
    }

    /** The command has reloaded the server already. */
    @Override
    public Outcome reload(ServerName server) {
        return new Outcome.Acted("The server was reloaded.");
    }

    @Override
    public boolean revert(ServerName server) {
        return !lifecycle.revert().isEmpty()
                && model(server, Role.SERVER)
                        .filter(m -> run(lifecycle.revert(), m, version, TIME_LIMIT) instanceof Outcome.Acted)
                        .isPresent();
    }

    @Override
    public Outcome copy(ServerName server) {
        return withRemark(
                carryOut(new CopyStores(List.of(server)), () -> person.copy(server)),
                "stretchc has not checked the copy; it relies on the exit code of the command.");
    }

    /** What a person has to do, and what would fail: a command that is not there, or a configuration that was not compiled. */
    @Override
    public Optional<Outcome> foreseen(Action action) {
        if (!action.copies().isEmpty() && !copies()) {
            return Optional.empty(); // the approval asks for copies that people make
        }
        Optional<String> reason = byPerson(action);
        if (reason.isPresent()) {
            return Optional.of(new Outcome.ByPerson(reason.get()));
        }
        ServerModel model = model(server(action), action.role()).orElseThrow();
        Optional<Outcome> missing = commands(action).values().stream()
                .map(command -> words(command, model, version).get(0))
                .filter(program -> !executable(program))
                .findFirst()
                .map(program -> new Outcome.Failed(missing(program)));
        if (missing.isPresent()) {
            return missing;
        }
        boolean reads = action.retags() != null
                || commands(action).values().stream().flatMap(List::stream).anyMatch(w -> w.contains("{config}"));
        return reads && !former.containsKey(model.name()) && !Files.isRegularFile(file(model))
                ? Optional.of(ServerFile.missing(file(model)))
                : Optional.empty();
    }

    /** The commands that do it, by their keys and in the order in which one step runs them. */
    private Map<String, List<String>> commands(Action action) {
        var all = new LinkedHashMap<String, List<String>>();
        boolean away = action.restarts() != null;
        boolean joins = action.starts() != null
                && action.role() != null
                && !action.role().votesOnly() // one that only votes starts with what its host has, without delay
                && !lifecycle.install().isEmpty();
        if (action.installs() != null || joins) {
            all.put("install", lifecycle.install());
        }
        if (away && (action.retags() != null || action.is(SPARES_OLDER_SERVERS))) {
            all.put("deploy", lifecycle.deploy());
        }
        if (away || action.stops() != null) {
            all.put("stop", lifecycle.stop());
        }
        if (action.needsEmptyStore() && !lifecycle.setAside().isEmpty()) {
            all.put("set_aside", lifecycle.setAside());
        }
        if (away || action.starts() != null) {
            all.put("start", lifecycle.start());
        }
        if (!away && action.retags() != null) {
            all.put("reload", lifecycle.reload());
        }
        if (!action.copies().isEmpty()) {
            all.put("copy", lifecycle.copy());
        }
        return all;
    }

    /** The reason why a person has to do it; empty if the commands can. */
    private Optional<String> byPerson(Action action) {
        List<String> lacking = commands(action).entrySet().stream()
                .filter(e -> e.getValue().isEmpty())
                .map(e -> "`lifecycle." + e.getKey() + "`")
                .toList();
        if (!lacking.isEmpty()) {
            return Optional.of("the topology has no " + String.join(" and no ", lacking));
        }
        Optional<ServerModel> model = model(server(action), action.role());
        if (model.isEmpty()) {
            return Optional.of(Messages.text("""
                    the topology does not have `%s`, and so not its host; a plan that is made with `--from OLD` takes it from the
                    topology before""", server(action)));
        }
        return lifecycle.onePerHost() && model.get().role() != Role.SERVER && cluster.besideAnother(model.get())
                ? Optional.of("the commands of `lifecycle` do not say which server of a host they mean; add `{server}`")
                : Optional.empty();
    }

    private static ServerName server(Action action) {
        return Objects.requireNonNullElseGet(
                action.server(), () -> action.copies().get(0));
    }

    private Outcome carryOut(Action action, Supplier<Outcome> byPerson) {
        return carryOut(action, byPerson, file -> new Outcome.Acted(""));
    }

    /**
     * Runs the commands of an action, until one fails.
     *
     * @param change the change of the compiled file before
     */
    private Outcome carryOut(Action action, Supplier<Outcome> byPerson, Function<Path, Outcome> change) {
        if (byPerson(action).isPresent()) {
            return byPerson.get();
        }
        ServerModel model = model(server(action), action.role()).orElseThrow();
        Outcome last = change.apply(file(model));
        Duration limit = action.copies().isEmpty() ? TIME_LIMIT : COPY_TIME_LIMIT;
        var done = new ArrayList<String>();
        Iterator<List<String>> commands = commands(action).values().iterator();
        while (last instanceof Outcome.Acted acted && commands.hasNext()) {
            done.add(acted.what());
            last = run(commands.next(), model, Objects.requireNonNullElse(action.installs(), version), limit);
        }
        if (!(last instanceof Outcome.Acted acted)) {
            return last;
        }
        done.add(acted.what());
        String changed = done.remove(0);
        String ran = "ran: " + String.join("; ", done);
        return new Outcome.Acted(changed.isEmpty() ? ran : changed + " " + ran + ".");
    }

    private Path file(ServerModel model) {
        return out.resolve(cluster.directory()).resolve(model.file());
    }

    private Optional<ServerModel> model(ServerName name, @Nullable Role role) {
        Role wanted = Objects.requireNonNullElse(role, Role.SERVER);
        return cluster.all().filter(m -> m.name().equals(name)).min(Comparator.comparing(m -> m.role() != wanted));
    }

    private boolean executable(String program) {
        if (program.contains("/") || program.contains(File.separator)) {
            return Files.isExecutable(Path.of(program));
        }
        return Stream.of(programs.split(File.pathSeparator, -1))
                .flatMap(d -> Stream.of(Path.of(d, program), Path.of(d, program + ".exe")))
                .anyMatch(Files::isExecutable);
    }

    private static String missing(String program) {
        return "The command " + Messages.of(program)
                + " of `lifecycle` cannot be run. Check that it exists and is executable.";
    }

    /** The words of a command with the values of a server. What fills a place is not searched for places again. */
    private List<String> words(List<String> template, ServerModel model, ServerVersion release) {
        return template.stream()
                .map(word -> PLACE.matcher(word)
                        .replaceAll(place -> Matcher.quoteReplacement(
                                switch (place.group(1)) {
                                    case "server" -> model.name().text();
                                    case "site" -> String.valueOf(model.site());
                                    case "host" -> model.host();
                                    case "store" -> model.storeDir();
                                    case "run" -> run;
                                    case "version" -> release.toString();
                                    default -> file(model).toString();
                                })))
                .toList();
    }

    /** Runs a command to its end; what was done is the command. */
    private Outcome run(List<String> template, ServerModel model, ServerVersion release, Duration limit) {
        List<String> words = words(template, model, release);
        Map<String, String> environment = new ProcessBuilder().environment();
        var output = new CommandTranscript(environment, passwordVariables());
        String command = output.commandLine(words);
        ProcessResult result =
                new ProcessRunner(environment).run(words, Path.of("").toAbsolutePath(), limit);
        return switch (result.ending()) {
            case NOT_STARTED -> new Outcome.Failed(missing(words.get(0)));
            case TIMED_OUT ->
                failed(command, output.tail(result), "did not end within " + limit.toMinutes() + " minutes");
            case EXITED ->
                result.ok()
                        ? new Outcome.Acted(command)
                        : failed(command, output.tail(result), "exited with code " + result.exit());
        };
    }

    private static Outcome failed(String command, String tail, String ending) {
        String subject = "The command `" + command + "` ";
        return new Outcome.Failed(
                tail.isEmpty()
                        ? subject + ending + ", without any output."
                        : subject + "failed. Its output ends with:\n" + tail + "It " + ending + ".");
    }

    private List<String> passwordVariables() {
        return cluster.access().accounts().stream()
                .flatMap(account -> account.users().stream())
                .flatMap(user -> Stream.ofNullable(user.passwordVariable()))
                .toList();
    }
}
