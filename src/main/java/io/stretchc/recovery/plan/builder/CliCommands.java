package io.stretchc.recovery.plan.builder;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ContextSpec;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.steps.ConfigureServer;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The words with which a person does a step: commands of the {@code nats} CLI, and the files of servers. A context that the topology does not name gets the name of its account; if it does not exist, the CLI says so instead of using another account.
 *
 * @param begun what commands about streams have before the name, by what it depends on: thousands of streams have the same
 */
record CliCommands(ClusterModel cluster, ServerVersion version, Map<List<Object>, String> begun) {
    CliCommands(ClusterModel cluster, ServerVersion version) {
        this(cluster, version, new HashMap<>());
    }

    String report() {
        return system("server report jetstream --sort=name");
    }

    /** Names the peer by its name, or if that is unknown by its peer id, which servers accept from 2.12.6 on. */
    String remap(StreamId stream, String who) {
        return "nats stream cluster peer-remove -f "
                + ShellWord.line(context(stream.account()), "--", stream.name(), who);
    }

    /**
     * Creates a stream from its whole configuration: the CLI has no option for some settings. {@code nats request} expands Go
     * templates in the subject and the body unless it is told not to.
     */
    String create(StreamId stream, String config) {
        String subject = "$JS.API.STREAM.CREATE." + stream.name();
        String command =
                subject.contains("{{") || config.contains("{{") ? "nats request --no-templates " : "nats request ";
        return command + ShellWord.line(context(stream.account()), subject, config);
    }

    static List<String> tags(List<String> tags) {
        return tags.stream().map(t -> "--tag=" + t).toList();
    }

    static String host(ServerModel model) {
        return "in " + model.home() + ", on the host of " + model.name();
    }

    String file(ServerModel model) {
        return "OUT/" + cluster.directory() + "/" + model.file();
    }

    /** What must be done before a server can start with its compiled configuration; empty if that contains all it needs. */
    String secrets() {
        List<String> names = cluster.secrets().stream()
                .map(f -> f.replaceFirst("/.*", ""))
                .distinct()
                .toList();
        return names.isEmpty()
                ? ""
                : Messages.text("put %s into OUT/%s, beside `accounts.conf`; then", names, cluster.directory()) + " ";
    }

    /** The line of a configuration that has the tags. */
    static String line(List<String> tags) {
        return tags.stream().map(t -> "\"" + t + "\"").collect(Collectors.joining(", ", "`server_tags: [", "]`"));
    }

    /**
     * The request that makes a server reload. It needs the id of the server's process, which is new at each start, so a plan cannot
     * contain it. The command of the CLI for it does not show the reason of a refusal (0.5.1).
     */
    String reload(ServerName server) {
        return ServerFact.RELOAD_BY_REQUEST.isTrueFor(version)
                ? "`" + system("request --raw '$SYS.REQ.SERVER." + ConfigureServer.ID + ".RELOAD'", "")
                        + "`, where " + ConfigureServer.ID + " stands in the first line of `"
                        + system("server info", server.text())
                        + "`. If it answers with an error, put the former file back"
                : "`nats-server --signal reload` on that host. If its log has an error, put the former file back";
    }

    /** A command in the system account as a shell takes it, and what follows it, each as one word. */
    String system(String command, String... more) {
        String account = cluster.access().system().orElse("SYS");
        return line("nats " + command, List.of(more), List.of(context(account)));
    }

    String of(StreamId stream, String command) {
        return of(stream, command, List.of());
    }

    /** A command about a stream. Options come first; a name that looks like one follows two dashes. */
    String of(StreamId stream, String command, List<String> options) {
        String account = stream.account();
        String begin = begun.computeIfAbsent(
                List.of(account, command, options),
                k -> line("nats stream " + command, options, List.of(context(account))) + " ");
        return begin.concat((stream.name().startsWith("-") ? "-- " : "") + ShellWord.of(stream.name()));
    }

    private static String line(String command, List<String> options, List<String> last) {
        return command + " " + ShellWord.line(Lists.with(options, last).toArray(String[]::new));
    }

    /** The option that names the context of an account. */
    private String context(String account) {
        return "--context="
                + cluster.access().accounts().stream()
                        .filter(a -> a.name().text().equals(account))
                        .flatMap(a -> a.users().stream())
                        .flatMap(u -> Stream.ofNullable(u.context()))
                        .map(ContextSpec::name)
                        .findFirst()
                        .orElse(account);
    }
}
