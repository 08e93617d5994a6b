package io.stretchc.recovery.manual;

import io.stretchc.compiler.compile.ConsumerRequests;
import io.stretchc.compiler.resolve.ClusterModel;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.RepairAction;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Formats the {@code nats} CLI commands with which an operator performs steps manually. */
public final class CliCommands implements RepairAction.ConfigCommands {
    private final ClusterModel cluster;
    private final Map<String, String> contextByAccount = new HashMap<>();

    public CliCommands(ClusterModel cluster) {
        this.cluster = cluster;
        for (var account : cluster.access().accounts()) {
            account.users().stream()
                    .flatMap(user -> Stream.ofNullable(user.context()))
                    .findFirst()
                    .ifPresent(context ->
                            contextByAccount.putIfAbsent(account.name().text(), context.name()));
        }
    }

    public String jetStreamReport() {
        return inSystemAccount("server report jetstream --sort=name");
    }

    /** Formats a command for the system account. The subcommand is used as it is; each argument is quoted. */
    public String inSystemAccount(String subcommand, String... arguments) {
        return format("nats " + subcommand, List.of(arguments), systemAccount());
    }

    String systemContext() {
        return contextOf(systemAccount());
    }

    private String systemAccount() {
        return cluster.access().systemAccountName().orElse("SYS");
    }

    public String forStream(StreamId stream, String subcommand) {
        return forStream(stream, subcommand, List.of());
    }

    public String forStream(StreamId stream, String subcommand, List<String> options) {
        return inAccount(stream.account(), subcommand, options, stream.name());
    }

    /** Formats a {@code nats stream} command for the owner of an account, who runs it in their own context. */
    public static String forOwner(String subcommand, List<String> options, String stream, String... operands) {
        var words = new ArrayList<>(options);
        if (needsSeparator(stream)) {
            words.add("--");
        }
        words.add(stream);
        words.addAll(List.of(operands));
        return "nats stream " + subcommand + " " + ShellWord.joinQuoted(words.toArray(String[]::new));
    }

    /** Formats a request in the system account. */
    public String systemRequest(String subject, String payload) {
        return inSystemAccount(requestCommand(subject, payload), subject, Messages.escapeControlsInJson(payload));
    }

    /** {@code nats request} expands Go templates in the subject and the body unless it is told not to. */
    private static String requestCommand(String subject, String payload) {
        return subject.contains("{{") || payload.contains("{{") ? "request --no-templates" : "request";
    }

    /** Formats a {@code nats stream} command. An operand that looks like an option is preceded by two dashes. */
    public String inAccount(String account, String subcommand, List<String> options, String operand) {
        String separator = needsSeparator(operand) ? " -- " : " ";
        return format("nats stream " + subcommand, options, account) + separator + ShellWord.quote(operand);
    }

    /** The CLI takes a word that starts with a dash for an option, and one with {@code @} for a file of arguments. */
    private static boolean needsSeparator(String operand) {
        return operand.startsWith("-") || operand.startsWith("@");
    }

    /** Servers accept a peer id instead of a name from 2.12.6 on. */
    public String removeStreamPeer(StreamId stream, String peerNameOrId) {
        return "nats stream cluster peer-remove -f "
                + ShellWord.joinQuoted(contextOption(stream.account()), "--", stream.name(), peerNameOrId);
    }

    /** Saves a stream in a directory. */
    public String backUpStream(StreamId stream, String directory) {
        return "nats stream backup "
                + ShellWord.joinQuoted(contextOption(stream.account()), "--", stream.name(), directory);
    }

    /**
     * Gives a stream a source by a raw request, because the CLI has no option for that. Without a start, the source would
     * skip what is older than the last message of a stream whose first sequence is above 1 (2.14.11, 2.15.4).
     */
    public String addSource(StreamId stream, String source) {
        return updateRequest(
                stream,
                "$JS.API.STREAM.UPDATE." + stream.name(),
                forStream(stream, "info", List.of("--json")),
                "-c",
                "--arg",
                "name",
                source,
                ".config | .sources += [{name: $name, opt_start_seq: 1}]");
    }

    @Override
    public String updateStream(StreamId stream, String filter) {
        return updateRequest(
                stream,
                "$JS.API.STREAM.UPDATE." + stream.name(),
                forStream(stream, "info", List.of("--json")),
                "-c",
                filter);
    }

    @Override
    public String updateConsumer(StreamId stream, String consumer, String filter) {
        return updateRequest(
                stream,
                ConsumerRequests.subject(stream.name(), consumer),
                forConsumer(stream, consumer, "info --json"),
                "-c",
                "{stream_name, action: \"update\", config: (" + filter + ")}");
    }

    @Override
    public String awaitSecondReplica(StreamId stream, String consumer) {
        return "until " + forConsumer(stream, consumer, "info --json")
                + " | jq '[.cluster.replicas[]?.current] == [true]' | grep -qx true; do sleep 1; done";
    }

    private String updateRequest(StreamId stream, String subject, String infoCommand, String... jqArguments) {
        return "nats request --no-templates " + ShellWord.joinQuoted(contextOption(stream.account()), subject) + " \"$("
                + infoCommand + " | jq " + ShellWord.joinQuoted(jqArguments) + ")\"";
    }

    /** Creates a stream by a raw request, because the CLI has no options for some settings. */
    public String createStream(StreamId stream, String config) {
        return request(stream.account(), "$JS.API.STREAM.CREATE." + stream.name(), config);
    }

    public String createConsumer(StreamId stream, String consumer, String config) {
        return request(
                stream.account(),
                ConsumerRequests.subject(stream.name(), consumer),
                ConsumerRequests.creating(stream.name(), config));
    }

    /** Gives a consumer the pause of a configuration, or ends its pause if that has none. */
    public String pauseConsumer(StreamId stream, String consumer, String config) {
        return request(
                stream.account(),
                "$JS.API.CONSUMER.PAUSE." + stream.name() + "." + consumer,
                ConsumerRequests.pausing(config));
    }

    public String resetConsumer(StreamId stream, String consumer, long ackFloor) {
        return request(
                stream.account(),
                "$JS.API.CONSUMER.RESET." + stream.name() + "." + consumer,
                ConsumerRequests.resetting(ackFloor));
    }

    /** Formats a {@code nats consumer} command. */
    public String forConsumer(StreamId stream, String consumer, String subcommand) {
        return "nats consumer " + subcommand + " "
                + ShellWord.joinQuoted(contextOption(stream.account()), "--", stream.name(), consumer);
    }

    private String request(String account, String subject, String payload) {
        return "nats " + requestCommand(subject, payload) + " "
                + ShellWord.joinQuoted(contextOption(account), subject, Messages.escapeControlsInJson(payload));
    }

    /** Returns the option that names the cluster of a placement; none for null. */
    public static List<String> clusterOptions(@Nullable String cluster) {
        return cluster == null ? List.of() : List.of("--cluster=" + cluster);
    }

    public static List<String> tagOptions(List<String> tags) {
        return tags.stream().map(tag -> "--tag=" + tag).toList();
    }

    private String format(String command, List<String> arguments, String account) {
        Stream<String> words = Stream.concat(arguments.stream(), Stream.of(contextOption(account)));
        return command + " " + ShellWord.joinQuoted(words.toArray(String[]::new));
    }

    private String contextOption(String account) {
        return "--context=" + contextOf(account);
    }

    /**
     * Returns the CLI context of an account. If the topology names none, the account's name is used: should no such
     * context exist, the CLI fails instead of using another account.
     */
    private String contextOf(String account) {
        return contextByAccount.getOrDefault(account, account);
    }

    /** Returns the command that makes the leader of a stream step down. */
    public String stepDown(StreamId stream, List<String> options) {
        return forStream(stream, "cluster step-down -f", options);
    }
}
