package io.stretchc.recovery.run.calls;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.recovery.run.Cluster;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Optional;

/** A cluster whose accounts record each request, and answer from a list; once that is used up, with success. */
public final class ScriptedAccount implements Cluster, ClusterQuery {
    static final String ERROR = "{\"error\":{\"code\":503,\"err_code\":10008,\"description\":\"unavailable\"}}";

    /** The subject and the payload of each request. */
    final List<String> requests = new ArrayList<>();

    /** How long all requests together would wait for servers that do not respond. */
    Duration totalTimeout = Duration.ZERO;

    private final Deque<String> answers;

    public ScriptedAccount(String... answers) {
        this.answers = new ArrayDeque<>(List.of(answers));
    }

    @Override
    public Reply ask(String subject, String payload, Duration deadline) {
        requests.add(subject + " " + payload);
        totalTimeout = totalTimeout.plus(deadline);
        return new Reply.Answer(answers.isEmpty() ? "{}" : answers.remove());
    }

    @Override
    public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
        return List.of();
    }

    @Override
    public ClusterSnapshot look() {
        throw new UnsupportedOperationException();
    }

    @Override
    public ClusterQuery system() {
        return this;
    }

    @Override
    public Optional<ClusterQuery> account(String name) {
        return Optional.of(this);
    }

    @Override
    public void close() {}
}
