package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.DisplayedArgument.quote;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.release.ScaleUp;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.List;
import java.util.function.IntFunction;

/** Formats the commands and the advice with which an operator adds replicas, in the stages of {@link ScaleUp}. */
public record ScaleCommands(ServerVersion version, StreamState stream) {

    /** The fewest replicas that keep a quorum without one of them. */
    public static final int FAULT_TOLERANT_REPLICAS = 3;

    /** A shell comment that stands in place of the commands. */
    public static final String ONLY_BY_APPLY =
            "# On this version, only stretchc apply can scale up a memory stream with one replica safely.";

    private static final int CONSUMERS_PER_PAGE = 256;
    private static final String HAS_CURRENT_FOLLOWER = "[.cluster.replicas[]?.current] == [true]";

    /** Other consumers keep their single replica. */
    private static final String CONSUMERS_HAVE_CURRENT_FOLLOWERS = ".missing == null and all(.consumers[];"
            + " .config.durable_name == null or .config.num_replicas == 1 or " + HAS_CURRENT_FOLLOWER + ")";

    public static ScaleCommands of(ClusterSnapshot snapshot, StreamState stream) {
        return new ScaleCommands(snapshot.oldestVersion().orElse(ServerFact.SUPPORTED.since()), stream);
    }

    /**
     * Returns the next thing to do towards a number of replicas that is safe while the present ones are current, as an
     * imperative clause.
     */
    public String adviseNextEdit(int replicas) {
        int present = stream.config().replicas();
        int next = ScaleUp.stages(version, present, replicas).get(0);
        return needsApply(present, next)
                ? "declare them in the topology and apply that"
                : "run `" + afterBackup(present, next, edit("--replicas=" + next)) + "`";
    }

    /** Returns whether no command is safe: only {@code apply} can undo the scale-up in time, and no backup is possible. */
    public boolean needsApply(int oldReplicas, int newReplicas) {
        return ScaleUp.needsResponsiveHolder(version, oldReplicas, newReplicas)
                && stream.config().isMemoryStorage();
    }

    /** Returns the command that saves a stream. A repetition must not overwrite the backup, so its directory is new. */
    public static String backUp(String stream, List<String> options) {
        var words = new ArrayList<>(List.of("nats stream backup"));
        options.stream().map(DisplayedArgument::quote).forEach(words::add);
        return String.join(" ", words) + " " + operands(stream) + " \"$(mktemp -d backup.XXXXXX)\"";
    }

    /** Puts a backup before an edit that can empty the stream. */
    private String afterBackup(int oldReplicas, int newReplicas, String edit) {
        return ScaleUp.needsResponsiveHolder(version, oldReplicas, newReplicas)
                ? backUp(stream.name(), List.of()) + " && " + edit
                : edit;
    }

    /** Returns the command towards a number of replicas for a consumer with one. */
    public String nextConsumerEdit(String consumer, int replicas) {
        return "nats consumer edit --replicas="
                + ScaleUp.stages(version, 1, replicas).get(0) + " " + operands(stream.name(), consumer);
    }

    /** Returns commands that can run one after the other. */
    public List<String> scale(int oldReplicas, int newReplicas) {
        return scale(oldReplicas, newReplicas, replicas -> edit("-f --replicas=" + replicas));
    }

    /** Like {@link #scale(int, int)}, with another command that sets a number of replicas. */
    public List<String> scale(int oldReplicas, int newReplicas, IntFunction<String> edit) {
        if (needsApply(oldReplicas, newReplicas)) {
            return List.of(ONLY_BY_APPLY);
        }
        var commands = new ArrayList<String>();
        int present = oldReplicas;
        for (int replicas : ScaleUp.stages(version, oldReplicas, newReplicas)) {
            if (!commands.isEmpty()) {
                commands.add(awaitSecondReplicas());
            }
            commands.add(afterBackup(present, replicas, edit.apply(replicas)));
            present = replicas;
        }
        return commands;
    }

    /** Returns a sentence to append to the advice to go from one replica to three; empty if that needs no care. */
    public String describeStages() {
        return ScaleUp.needsInterimReplicas(version, 1, FAULT_TOLERANT_REPLICAS)
                ? " Add one replica at a time, each when all others are current: several empty ones can elect an empty leader."
                : "";
    }

    private String edit(String options) {
        return "nats stream edit " + options + " " + operands(stream.name());
    }

    /** Never ends unless the stream and its consumers are seen with a current follower. */
    public String awaitSecondReplicas() {
        var checks = new ArrayList<String>();
        checks.add(check("STREAM.INFO", "{}", HAS_CURRENT_FOLLOWER));
        for (int offset = 0; offset <= stream.consumers().size(); offset += CONSUMERS_PER_PAGE) {
            checks.add(check("CONSUMER.LIST", "{\"offset\":" + offset + "}", CONSUMERS_HAVE_CURRENT_FOLLOWERS));
        }
        return "until " + String.join(" && ", checks) + "; do sleep 1; done";
    }

    private String check(String operation, String request, String filter) {
        return "nats request --raw " + quote("$JS.API." + operation + "." + stream.name()) + " " + quote(request)
                + " | jq " + quote(filter) + " | grep -qx true";
    }

    /** The CLI takes a word that starts with a dash for an option, and one with {@code @} for a file of arguments. */
    private static String operands(String... names) {
        List<String> words = List.of(names);
        String separator = words.stream().anyMatch(name -> name.startsWith("-") || name.startsWith("@")) ? "-- " : "";
        return separator
                + String.join(" ", words.stream().map(DisplayedArgument::quote).toList());
    }
}
