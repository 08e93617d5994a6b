package io.stretchc.real;

import static io.stretchc.real.ProbedConfigurations.clusterOf;
import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.real.ProbeClient.Delivery;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.awaitility.core.ConditionTimeoutException;

/** The clients of a {@link ProbedCluster}, which know what they have stored and acknowledged. */
final class ProbedApplication implements AutoCloseable {
    static final Duration POLL_INTERVAL = Duration.ofMillis(20);

    /** Servers try their routes every second, and their gateways after one. */
    private static final Duration CONNECTION_TIMEOUT = Duration.ofSeconds(10);

    /** Enough for two elections. */
    private static final Duration STREAM_TIMEOUT = Duration.ofSeconds(22);

    private static final Duration REPLY_TIMEOUT = Duration.ofMillis(700);
    private static final String PAYLOAD = "m".repeat(2000);

    /** Something that clients can no longer do. */
    static final class Failure extends RuntimeException {
        private final String symptom;
        private final boolean isLoss;

        private Failure(String symptom, boolean isLoss) {
            super(symptom);
            this.symptom = symptom;
            this.isLoss = isLoss;
        }

        /** Data is gone, which a change of the other servers cannot bring back. */
        static Failure loss(String symptom) {
            return new Failure(symptom, /* isLoss= */ true);
        }

        static Failure disruption(String symptom) {
            return new Failure(symptom, /* isLoss= */ false);
        }

        String symptom() {
            return symptom;
        }

        boolean isLoss() {
            return isLoss;
        }
    }

    /** A stream with a consumer, the server of its client, and the last stored and acknowledged sequences. */
    private static final class Ledger {
        private final String name;
        private final int server;
        private final int replicas;
        private long stored;
        private long acknowledged;

        Ledger(String name, int server, int replicas) {
            this.name = name;
            this.server = server;
            this.replicas = replicas;
        }

        String describe() {
            return replicas == 1 ? "a single-replica stream" : "a replicated stream";
        }
    }

    private final Map<Integer, ConfBlock> configurations;
    private final SortedMap<Integer, ProbeClient> clients = new TreeMap<>();
    private final List<Ledger> ledgers = new ArrayList<>();
    private int subjects;
    private boolean hasStreamToScale;

    /** Creates the clients for servers that run these configurations, which may change. */
    ProbedApplication(Map<Integer, ConfBlock> configurations) {
        this.configurations = configurations;
    }

    void connect(int server, ProbeClient client) throws IOException {
        ProbeClient old = clients.put(server, client);
        if (old != null) {
            old.close();
        }
        if (!client.ensureConnected()) {
            throw Failure.disruption("the server rejects the clients of the streams");
        }
    }

    void reconnectIfClosed(int server, ProbeClient replacement) throws IOException {
        if (!client(server).isOpen()) {
            connect(server, replacement);
        }
    }

    /** Creates a stream with a consumer, in the cluster of a server. A single replica is on that server. */
    void create(String name, int server, int replicas) {
        String placement = replicas == 1
                ? "{\"tags\":[\"unique:n%s\"]}".formatted(server)
                : "{\"cluster\":\"%s\"}".formatted(clusterOf(server));
        String stream = """
                {"name":"%s","subjects":["%s"],"num_replicas":%s,"placement":%s,"max_bytes":1000000}""".formatted(name, name, replicas, placement);
        String consumer = """
                {"stream_name":"%s","config":{"durable_name":"reader","ack_policy":"all","max_batch":100}}""".formatted(name);
        await(
                STREAM_TIMEOUT,
                name + " is not created",
                () -> ask(server, "$JS.API.STREAM.CREATE." + name, stream).has("created"));
        await(
                STREAM_TIMEOUT,
                name + " gets no consumer",
                () -> ask(server, "$JS.API.CONSUMER.DURABLE.CREATE." + name + ".reader", consumer)
                        .has("created"));
        ledgers.add(new Ledger(name, server, replicas));
    }

    void createStreamToScale() {
        await(STREAM_TIMEOUT, "a stream is not created", () -> configureScaledStream("CREATE", 1));
        hasStreamToScale = true;
    }

    /** Gives the stream of {@link #createStreamToScale} three replicas, if there is one. */
    void scale() {
        if (hasStreamToScale) {
            await(STREAM_TIMEOUT, "a stream cannot get new replicas", () -> configureScaledStream("UPDATE", 3));
        }
    }

    private boolean configureScaledStream(String operation, int replicas) throws IOException {
        String stream = "{\"name\":\"SCALED\",\"num_replicas\":%s}".formatted(replicas);
        return ask(1, "$JS.API.STREAM." + operation + ".SCALED", stream).has("created");
    }

    /** Checks that messages pass between all servers, and that every stream and consumer continues where it was. */
    void verify() {
        await(CONNECTION_TIMEOUT, "a server is cut off", this::areServersConnected);
        for (Ledger ledger : ledgers) {
            await(STREAM_TIMEOUT, ledger.describe() + " accepts no message", () -> publish(ledger));
            await(STREAM_TIMEOUT, "the messages of " + ledger.describe() + " cannot be read", () -> readsFirst(ledger));
            await(STREAM_TIMEOUT, "the consumer of " + ledger.describe() + " stops", () -> consume(ledger));
            await(STREAM_TIMEOUT, "a replica does not catch up", () -> areReplicasCurrent(ledger));
        }
        for (Ledger ledger : ledgers) {
            await(STREAM_TIMEOUT, "the meta group does not list a stream", () -> isListed(ledger));
        }
    }

    private boolean areServersConnected() throws IOException {
        String subject = "mesh." + subjects++;
        for (ProbeClient client : clients.values()) {
            client.subscribe(subject);
        }
        var senders = new TreeMap<Integer, List<String>>();
        return holdsWithin(REPLY_TIMEOUT, () -> {
            boolean isComplete = true;
            for (int receiver : clients.keySet()) {
                client(receiver).publish(subject, subject, String.valueOf(receiver));
                client(receiver).flush();
                List<String> heard = senders.computeIfAbsent(receiver, key -> new ArrayList<>());
                client(receiver).take(subject).forEach(message -> heard.add(message.payload()));
                isComplete &= clients.keySet().stream()
                        .allMatch(sender -> heard.contains(sender.toString()) || !shouldReach(sender, receiver));
            }
            return isComplete;
        });
    }

    private boolean shouldReach(int sender, int receiver) {
        String link = clusterOf(sender).equals(clusterOf(receiver)) ? "cluster" : "gateway";
        return Objects.requireNonNull(configurations.get(sender)).containsKey(link)
                && Objects.requireNonNull(configurations.get(receiver)).containsKey(link);
    }

    private boolean publish(Ledger ledger) throws IOException {
        long sequence = ask(ledger.server, ledger.name, PAYLOAD).path("seq").asLong();
        if (sequence > 0 && sequence <= ledger.stored) {
            throw Failure.loss(ledger.describe() + " has lost messages");
        }
        ledger.stored = Math.max(ledger.stored, sequence);
        return sequence > 0;
    }

    private boolean readsFirst(Ledger ledger) throws IOException {
        JsonNode reply = ask(ledger.server, "$JS.API.STREAM.MSG.GET." + ledger.name, "{\"seq\":1}");
        return reply.at("/message/data").asText().equals(Base64.getEncoder().encodeToString(PAYLOAD.getBytes(UTF_8)));
    }

    private boolean consume(Ledger ledger) throws IOException {
        String next = "$JS.API.CONSUMER.MSG.NEXT." + ledger.name + ".reader";
        String acknowledgement = request(ledger.server, next, "{\"batch\":1,\"expires\":500000000}")
                .map(Delivery::reply)
                .orElse("");
        if (acknowledgement.isEmpty()) {
            publish(ledger); // The last message may have been delivered too late.
            return false;
        }
        String[] tokens = acknowledgement.split("\\.", -1);
        long sequence = Long.parseLong(tokens[tokens.length - 4]);
        if (sequence <= ledger.acknowledged) {
            throw Failure.loss("the consumer of " + ledger.describe() + " has lost its position");
        }
        if (request(ledger.server, acknowledgement, "+ACK").isPresent()) {
            ledger.acknowledged = sequence;
        }
        return ledger.acknowledged == sequence;
    }

    private boolean areReplicasCurrent(Ledger ledger) throws IOException {
        return ledger.replicas == 1
                || (hasCurrentFollowers(ledger, "$JS.API.STREAM.INFO." + ledger.name)
                        && hasCurrentFollowers(ledger, "$JS.API.CONSUMER.INFO." + ledger.name + ".reader"));
    }

    private boolean hasCurrentFollowers(Ledger ledger, String subject) throws IOException {
        int current = 0;
        for (JsonNode follower : ask(ledger.server, subject, "").at("/cluster/replicas")) {
            current += follower.path("current").asBoolean() && !follower.has("lag") ? 1 : 0;
        }
        return current == ledger.replicas - 1;
    }

    private boolean isListed(Ledger ledger) throws IOException {
        String filter = "{\"subject\":\"%s\"}".formatted(ledger.name);
        return ask(ledger.server, "$JS.API.STREAM.NAMES", filter).path("total").asInt() == 1;
    }

    private JsonNode ask(int server, String subject, String payload) throws IOException {
        return request(server, subject, payload)
                .filter(reply -> !reply.payload().isEmpty())
                .map(reply -> SystemView.parseJson(reply.payload()))
                .orElse(MissingNode.getInstance());
    }

    private Optional<Delivery> request(int server, String subject, String payload) throws IOException {
        ProbeClient client = client(server);
        String inbox = "inbox." + subjects++;
        client.subscribe(inbox);
        client.publish(subject, inbox, payload);
        var replies = new ArrayList<Delivery>();
        holdsWithin(REPLY_TIMEOUT, () -> {
            client.flush();
            return replies.addAll(client.take(inbox));
        });
        return replies.stream().findFirst();
    }

    private ProbeClient client(int server) {
        return Objects.requireNonNull(clients.get(server));
    }

    private static void await(Duration timeout, String symptom, Callable<Boolean> condition) {
        if (!holdsWithin(timeout, condition)) {
            throw Failure.disruption(symptom);
        }
    }

    private static boolean holdsWithin(Duration timeout, Callable<Boolean> condition) {
        try {
            ProbeClient.poll()
                    .pollInterval(timeout.dividedBy(100))
                    .atMost(timeout)
                    .until(condition);
            return true;
        } catch (ConditionTimeoutException e) {
            return false;
        }
    }

    @Override
    public void close() throws IOException {
        for (ProbeClient client : clients.values()) {
            client.close();
        }
    }
}
