package io.stretchc.recovery.plan.builder;

import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.steps.ReloadInstructions;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StreamId;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the {@code nats} CLI commands and file names with which an operator performs steps manually. */
final class CliCommands {
    private final ClusterModel cluster;
    private final ServerVersion version;
    private final Map<String, String> contextByAccount = new HashMap<>();

    CliCommands(ClusterModel cluster, ServerVersion version) {
        this.cluster = cluster;
        this.version = version;
        for (var account : cluster.access().accounts()) {
            account.users().stream()
                    .flatMap(user -> Stream.ofNullable(user.context()))
                    .findFirst()
                    .ifPresent(context ->
                            contextByAccount.putIfAbsent(account.name().text(), context.name()));
        }
    }

    String jetStreamReport() {
        return inSystemAccount("server report jetstream --sort=name");
    }

    /** Formats a command for the system account. The subcommand is used as it is; each argument is quoted. */
    String inSystemAccount(String subcommand, String... arguments) {
        return format(
                "nats " + subcommand,
                List.of(arguments),
                cluster.access().systemAccountName().orElse("SYS"));
    }

    String forStream(StreamId stream, String subcommand) {
        return forStream(stream, subcommand, List.of());
    }

    String forStream(StreamId stream, String subcommand, List<String> options) {
        return inAccount(stream.account(), subcommand, options, stream.name());
    }

    /** Formats a {@code nats stream} command. An operand that looks like an option is preceded by two dashes. */
    String inAccount(String account, String subcommand, List<String> options, String operand) {
        String separator = operand.startsWith("-") ? " -- " : " ";
        return format("nats stream " + subcommand, options, account) + separator + ShellWord.quote(operand);
    }

    /** Servers accept a peer id instead of a name from 2.12.6 on. */
    String removeStreamPeer(StreamId stream, String peerNameOrId) {
        return "nats stream cluster peer-remove -f "
                + ShellWord.joinQuoted(contextOption(stream.account()), "--", stream.name(), peerNameOrId);
    }

    /**
     * Creates a stream by a raw request, because the CLI has no options for some settings. {@code nats request} expands
     * Go templates in the subject and the body unless it is told not to.
     */
    String createStream(StreamId stream, String config) {
        String subject = "$JS.API.STREAM.CREATE." + stream.name();
        boolean looksLikeTemplate = subject.contains("{{") || config.contains("{{");
        String command = looksLikeTemplate ? "nats request --no-templates " : "nats request ";
        return command + ShellWord.joinQuoted(contextOption(stream.account()), subject, config);
    }

    /**
     * Says how to reload a server. The request needs the id of the server's process, which changes at each start, so
     * the plan has a placeholder for it. The CLI's own reload command does not show why a reload was refused (0.5.1).
     */
    String reloadInstruction(ServerName server) {
        if (!ServerFact.RELOAD_BY_REQUEST.isTrueFor(version)) {
            return ReloadInstructions.bySignal();
        }
        String request = inSystemAccount("request --raw '" + ReloadInstructions.REQUEST_SUBJECT + "'", "");
        return ReloadInstructions.byRequest(request, inSystemAccount("server info", server.text()));
    }

    /** Says which secret files a server needs beside its compiled configuration; empty if it needs none. */
    String secretsInstruction() {
        List<String> topLevelNames = cluster.secretFiles().stream()
                .map(path -> path.replaceFirst("/.*", ""))
                .distinct()
                .toList();
        if (topLevelNames.isEmpty()) {
            return "";
        }
        return Messages.format("copy %s to OUT/%s, next to `accounts.conf`; then", topLevelNames, cluster.directory())
                + " ";
    }

    String configFile(ServerModel model) {
        return "OUT/" + cluster.directory() + "/" + model.configPath();
    }

    static String describeHost(ServerModel model) {
        return "on the host of " + model.name() + " in site " + model.declaredSite();
    }

    static List<String> tagOptions(List<String> tags) {
        return tags.stream().map(tag -> "--tag=" + tag).toList();
    }

    static String serverTagsLine(List<String> tags) {
        return tags.stream().map(tag -> "\"" + tag + "\"").collect(Collectors.joining(", ", "`server_tags: [", "]`"));
    }

    private String format(String command, List<String> arguments, String account) {
        List<String> words = Lists.concat(arguments, List.of(contextOption(account)));
        return command + " " + ShellWord.joinQuoted(words.toArray(String[]::new));
    }

    /**
     * Selects the CLI context of an account. If the topology names none, the account's name is used: should no such
     * context exist, the CLI fails instead of using another account.
     */
    private String contextOption(String account) {
        return "--context=" + contextByAccount.getOrDefault(account, account);
    }
}
