package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.UnaryOperator;

/**
 * A lab of {@code stretch.yaml} for tests that lose the site {@code us} and recover from it. {@code apply} runs in this
 * JVM, or as a process that can be killed. The stream {@code foo} has {@link #messages()} messages, which a ledger
 * records.
 */
final class SiteLossLab implements AutoCloseable {
    private final Path home;
    private final Map<String, String> environment = new TreeMap<>(System.getenv());
    private final Path topology;
    private final Path plan;
    private long messages;

    private SiteLossLab(Path home, UnaryOperator<String> change) throws IOException {
        this.home = home;
        this.topology = home.resolve("topology.yaml");
        this.plan = home.resolve("plan.yaml");
        environment.put("STRETCHC_STATE", home.resolve("state").toString());
        Files.writeString(topology, change.apply(Files.readString(Path.of("topologies/stretch.yaml"))));
    }

    /** Starts the lab, and waits until all replicas of {@code foo} have its messages. */
    static SiteLossLab up(Path home, int ports, String version) throws IOException {
        return up(home, ports, version, topology -> topology);
    }

    /** Starts the lab from an edited topology, and waits until all replicas of {@code foo} have its messages. */
    static SiteLossLab up(Path home, int ports, String version, UnaryOperator<String> change) throws IOException {
        var lab = new SiteLossLab(home, change);
        lab.runOk("lab", "up", lab.topology(), "--ports", Integer.toString(ports), "--server-version", version);
        lab.runOk(
                "lab",
                "load",
                lab.topology(),
                "--streams",
                "none",
                "--stream",
                "foo",
                "--for",
                "1s",
                "--rate",
                "200",
                "--ledger",
                lab.ledger());
        lab.messages = lab.stream()
                .path("now")
                .path("copies")
                .path(0)
                .path("last_sequence")
                .asLong();
        assertThat(lab.messages).isGreaterThan(150);
        await().until(() -> lab.lastSequences().equals(List.of(lab.messages, lab.messages, lab.messages)));
        return lab;
    }

    /** Kills the site {@code us}, and writes the recovery plan. */
    void loseSiteAndPlan() throws IOException {
        runOk("lab", "kill", "us");
        runOk("plan", "recover", "--lost", "us", topology(), "-o", plan.toString());
    }

    /** Runs a command in this JVM. */
    CommandRun run(String... arguments) {
        return CommandRun.run(environment, arguments);
    }

    /** Runs a command in this JVM, and asserts that it succeeds. */
    CommandRun runOk(String... arguments) {
        CommandRun result = run(arguments);
        assertThat(result.code())
                .as(String.join(" ", arguments) + "\n" + result)
                .isZero();
        return result;
    }

    /** Applies the plan in this JVM, with its approval and the attestation that the site is lost. */
    CommandRun apply(String... options) throws IOException {
        return run(applyArguments(options).toArray(String[]::new));
    }

    /** Starts {@code apply} as a process, with its approval and the attestation that the site is lost. */
    Process startApply(String... options) throws IOException {
        return startApply(List.of(), options);
    }

    /** Starts {@code apply} through a wrapper command, such as a shell that sets a limit. */
    Process startApply(List<String> wrapper, String... options) throws IOException {
        var command = new ArrayList<>(wrapper);
        command.addAll(List.of("env", "--default-signal=INT")); // Background jobs of a shell ignore SIGINT.
        command.add("./stretchc");
        command.addAll(applyArguments(options));
        var builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(applyOutput().toFile()));
        builder.environment().putAll(environment);
        builder.environment().put("STRETCHC_JAVA_OPTS", "-XX:-UsePerfData"); // Its file would hit a size limit.
        return builder.start();
    }

    private List<String> applyArguments(String... options) throws IOException {
        var arguments = new ArrayList<>(List.of(
                "apply",
                plan.toString(),
                "--approve",
                planId().substring(0, 12),
                "--attest-lost",
                "us",
                "--reason",
                "a test"));
        arguments.addAll(Arrays.asList(options));
        return arguments;
    }

    /** Returns the file to which all {@code apply} processes append their output. */
    Path applyOutput() {
        return home.resolve("said.txt");
    }

    String planId() throws IOException {
        return PlanFiles.readId(plan);
    }

    String topology() {
        return topology.toString();
    }

    Path home() {
        return home;
    }

    Path plan() {
        return plan;
    }

    Path journal() {
        return home.resolve("plan.yaml.journal.jsonl");
    }

    private String ledger() {
        return home.resolve("ledger.jsonl").toString();
    }

    long messages() {
        return messages;
    }

    /** Returns the entries of the journal, without an incomplete last line. */
    List<JsonNode> journalEntries() throws IOException {
        return readJournal().entries();
    }

    Journal readJournal() throws IOException {
        return Journal.ofPlan(plan);
    }

    /** Returns the journal entries of one kind, each as {@code EVENT STEP}. */
    List<String> journalEvents(String event) throws IOException {
        return readJournal().values(event, "step").stream()
                .map(step -> event + " " + step)
                .toList();
    }

    /** Returns a fresh snapshot of the cluster. */
    JsonNode observe() throws IOException {
        Path file = home.resolve("observed.json");
        runOk("observe", topology(), "-o", file.toString());
        return SystemView.parseJson(Files.readString(file));
    }

    private JsonNode stream() throws IOException {
        return stream(observe(), "foo");
    }

    private static JsonNode stream(JsonNode snapshot, String name) {
        for (JsonNode stream : snapshot.path("streams")) {
            if (stream.path("name").asText().equals(name)) {
                return stream;
            }
        }
        return SystemView.parseJson("{}");
    }

    boolean isLeader(String server) throws IOException {
        return stream().path("now").path("leader").asText().equals(server);
    }

    /** Returns the last sequence of each replica of {@code foo}. */
    List<Long> lastSequences() throws IOException {
        return replicaValues(stream(), "last_sequence");
    }

    /** Returns the last sequence of each replica of a stream. */
    List<Long> lastSequences(String stream) throws IOException {
        return replicaValues(stream(observe(), stream), "last_sequence");
    }

    private static List<Long> replicaValues(JsonNode stream, String field) {
        var all = new ArrayList<Long>();
        stream.path("now").path("copies").forEach(c -> all.add(c.path(field).asLong()));
        return all;
    }

    SortedSet<String> metaPeers() throws IOException {
        return names(observe().path("meta").path("members"));
    }

    SortedSet<String> streamPeers() throws IOException {
        return names(stream().path("members"));
    }

    /**
     * Describes what a refused command must not change: the running servers, the meta peers, and the configuration,
     * peers and messages of {@code foo}.
     */
    String describeState() throws IOException {
        JsonNode snapshot = observe();
        JsonNode stream = stream(snapshot, "foo");
        return names(snapshot.path("servers")) + " "
                + names(snapshot.path("meta").path("members")) + " " + stream.path("config") + " "
                + names(stream.path("members")) + " " + stream.path("now").path("copies");
    }

    private static SortedSet<String> names(JsonNode list) {
        var names = new TreeSet<String>();
        list.forEach(n -> names.add(n.path("name").asText()));
        return names;
    }

    /**
     * Asserts that the plan finished as it does without faults, that every replica has every message, and that no peer
     * was removed twice.
     */
    void assertRecovered(List<String> members) throws IOException {
        assertThat(journalEntries()
                        .get(journalEntries().size() - 1)
                        .path("event")
                        .asText())
                .isEqualTo("finished");
        assertThat(journalEntries().get(journalEntries().size() - 1).path("broken"))
                .isEmpty();
        JsonNode snapshot = observe();
        assertThat(names(snapshot.path("servers"))).containsExactlyElementsOf(members);
        assertThat(names(snapshot.path("meta").path("members"))).containsExactlyElementsOf(members);
        JsonNode stream = stream(snapshot, "foo");
        assertThat(stream.path("placement_tags").toString()).isEqualTo("[\"dc:2\"]");
        assertThat(names(stream.path("members"))).containsExactly("emea_1", "emea_2", "emea_3");
        assertThat(replicaValues(stream, "last_sequence")).containsExactly(messages, messages, messages);
        assertThat(replicaValues(stream, "messages")).containsExactly(messages, messages, messages);
        assertNoMessageLost();
        for (String step : new TreeSet<>(journalEvents("done"))) {
            String name = step.substring("done ".length());
            long removed = journalEntries().stream()
                    .filter(e -> e.path("event").asText().equals("reply")
                            && e.path("step").asText().equals(name)
                            && name.startsWith("remove-")
                            && e.path("detail").asText().equals("success"))
                    .count();
            assertThat(removed).as(step).isLessThanOrEqualTo(1);
        }
    }

    void assertNoMessageLost() {
        CommandRun audit = audit();
        assertThat(audit.code()).as(audit.toString()).isZero();
        Reports.assertNoMessageLost(audit);
    }

    CommandRun audit() {
        return run("lab", "audit", topology(), "--ledger", ledger(), "--format", "json");
    }

    @Override
    public void close() {
        TestProcesses.killAllUnder(home);
    }
}
