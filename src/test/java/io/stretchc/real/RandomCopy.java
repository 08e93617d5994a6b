package io.stretchc.real;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.nats.client.JetStreamApiException;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.real.FlowClient.Stored;
import io.stretchc.release.ServerFact;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** A mirror or a stream with sources, and its two origins. */
final class RandomCopy implements RandomFlow {
    private final String name;
    private final FlowClient client;
    private final Random random;
    private final List<String> origins;
    private final int replicas;
    private final Map<String, Source> sources = new TreeMap<>();
    private final Set<String> received = new HashSet<>();
    private final Set<String> missed = new HashSet<>();

    /** Messages that a former source copied, of which neither the stream nor its configuration has a trace left. */
    private final Set<String> untraceable = new HashSet<>();

    private boolean isMirror;
    private long lastRead;

    /** The start is given as YAML, and as the sequence that it means. */
    private record Source(String origin, List<String> subjects, String prefix, String start, long first) {
        boolean selects(Stored message) {
            return subjects.contains(message.subject()) && message.sequence() >= first;
        }

        String toYaml() {
            return "{ name: %s, %s%s }".formatted(origin, start, filterToYaml());
        }

        private String filterToYaml() {
            if (prefix.isEmpty() && subjects.size() == TOKENS.size()) {
                return "subject_transforms: []";
            }
            if (prefix.isEmpty() && subjects.size() == 1) {
                return "filter_subject: " + subjects.get(0);
            }
            return "subject_transforms: "
                    + subjects.stream()
                            .map(subject -> "{ src: %s, dest: %s }".formatted(subject, prefix + subject))
                            .toList();
        }
    }

    RandomCopy(String name, FlowClient client, Random random, ServerVersion version) {
        this.name = name;
        this.client = client;
        this.random = random;
        origins = List.of(name + "_X", name + "_Y");
        replicas = RandomFlow.pick(List.of(1, 3), random);
        isMirror = random.nextInt(3) == 0 && ServerFact.MIRRORS_PROMOTED.isTrueFor(version);
        String origin = origins.get(0);
        sources.put(origin, new Source(origin, RandomFlow.pickSubjects(origin, random), "", "", 1));
    }

    @Override
    public String toYaml() {
        List<String> entries = sources.values().stream().map(Source::toYaml).toList();
        String input = isMirror ? "mirror: " + entries.get(0) : "subjects: [%s], sources: %s".formatted(name, entries);
        return origins.stream()
                        .map("{ name: %1$s, account: APP, replicas: 1, subjects: ['%1$s.*'] }, "::formatted)
                        .collect(Collectors.joining())
                + "{ name: %s, account: APP, replicas: %s, %s }".formatted(name, replicas, input);
    }

    /** Returns a declaration with a mirror of the first origin, whose filter and start are random. */
    String toYamlOfMirror() throws IOException, JetStreamApiException {
        String origin = origins.get(0);
        return "{ name: %s_MIRROR, account: APP, replicas: 1, mirror: %s }"
                .formatted(
                        name,
                        pickStart(origin, RandomFlow.pickSubjects(origin, random), "")
                                .toYaml());
    }

    @Override
    public void useAndChange() throws Exception {
        for (int left = random.nextInt(8); left > 0; left--) {
            client.publish(RandomFlow.pick(origins, random) + "." + RandomFlow.pick(TOKENS, random));
        }
        assertThat(observe()).as("without a change").allMatch(result -> result.missed() + result.repeated() == 0);
        if (!isMirror && random.nextInt(5) == 0) {
            client.cluster().request("STREAM.PURGE." + name, "{\"keep\":6}");
        }
        findUntraceableCopies();
        isMirror = false;
        for (int left = 1 + random.nextInt(2); left > 0; left--) {
            change(RandomFlow.pick(origins, random));
        }
    }

    private void findUntraceableCopies() throws IOException, JetStreamApiException {
        untraceable.addAll(received);
        client.read(name).forEach(copy -> untraceable.remove(copy.payload()));
        for (Source source : sources.values()) {
            client.read(source.origin()).stream()
                    .filter(source::selects)
                    .forEach(message -> untraceable.remove(message.payload()));
        }
    }

    private void change(String origin) throws IOException, JetStreamApiException {
        Source old = sources.get(origin);
        int choice = random.nextInt(5);
        if (old != null && choice == 0) {
            sources.remove(origin);
        } else if (old != null && choice == 1) {
            sources.put(origin, pickStart(origin, old.subjects(), old.prefix()));
        } else {
            sources.put(
                    origin,
                    pickStart(
                            origin,
                            RandomFlow.pickSubjects(origin, random),
                            RandomFlow.pick(List.of("", "", "to."), random)));
        }
    }

    private Source pickStart(String origin, List<String> subjects, String prefix)
            throws IOException, JetStreamApiException {
        Stored first = RandomFlow.pick(client.read(origin), random);
        return switch (random.nextInt(3)) {
            case 0 ->
                new Source(origin, subjects, prefix, "opt_start_seq: " + first.sequence() + ", ", first.sequence());
            case 1 ->
                new Source(origin, subjects, prefix, "opt_start_time: '" + first.time() + "', ", first.sequence());
            default -> new Source(origin, subjects, prefix, "", 1);
        };
    }

    @Override
    public List<Result> observe() throws Exception {
        for (String origin : origins) {
            awaitNewMessages(origin);
        }
        var repeated = new ArrayList<String>();
        for (Stored copy : client.read(name)) {
            boolean isRepeated = copy.sequence() > lastRead && !received.add(copy.payload());
            if (isRepeated && !untraceable.remove(copy.payload())) {
                repeated.add(copy.payload());
            }
            lastRead = Math.max(lastRead, copy.sequence());
        }
        var results = new ArrayList<Result>();
        for (String origin : origins) {
            List<Stored> messages = client.read(origin);
            Source source = sources.get(origin);
            List<String> absent = messages.stream()
                    .filter(message -> source != null && source.selects(message))
                    .map(Stored::payload)
                    .filter(payload -> !received.contains(payload))
                    .toList();
            long earlier = absent.stream().filter(missed::contains).count();
            missed.addAll(absent);
            results.add(new Result(
                    name,
                    origin,
                    absent.size() - earlier,
                    earlier,
                    messages.stream()
                            .map(Stored::payload)
                            .filter(repeated::contains)
                            .count()));
        }
        return results;
    }

    /** A source copies in order, so once a new message has arrived, no older one will. */
    private void awaitNewMessages(String origin) throws IOException, JetStreamApiException {
        for (String token : TOKENS) {
            client.publish(origin + "." + token);
        }
        Source source = sources.get(origin);
        if (source != null) {
            Stored newest = client.read(origin).stream()
                    .filter(source::selects)
                    .reduce((earlier, later) -> later)
                    .orElseThrow();
            await(toYaml())
                    .pollDelay(Duration.ZERO)
                    .until(() -> client.read(name).stream()
                            .anyMatch(copy -> copy.payload().equals(newest.payload())));
        }
    }
}
