package io.stretchc.cluster.observe;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

class ServerPingMonitorTest {
    private static final Duration LONG = Duration.ofSeconds(4);

    private final Servers servers = new Servers();

    @Test
    void serverThatDiesDuringARequestIsGone() throws Exception {
        try (var monitor = new ServerPingMonitor(servers, () -> 0)) {
            servers.hear("NA", "NB");
            servers.dead.add("NB");

            assertThat(monitor.ask("$SYS.REQ.SERVER.NB.JSZ", "{}", LONG))
                    .isEqualTo(new ClusterQuery.Reply.NobodyThere());
            assertThat(monitor.gone("NB")).isTrue();
            assertThat(monitor.gone("NA")).isFalse();
            assertThat(servers.asked).containsExactly("$SYS.REQ.SERVER.NB.JSZ", "$SYS.REQ.SERVER.NB.STATSZ");
        }
    }

    @Test
    void slowServerTimesOutButIsNotGone() throws Exception {
        try (var monitor = new ServerPingMonitor(servers, () -> 0)) {
            servers.hear("NA");
            servers.slow.add("NA");

            assertThat(monitor.ask("$SYS.REQ.SERVER.NA.JSZ", "{}", LONG)).isEqualTo(new ClusterQuery.Reply.TimedOut());
            assertThat(monitor.gone("NA")).isFalse();
        }
    }

    @Test
    void serverWithoutTheRequestedEndpointIsNotGone() throws Exception {
        try (var monitor = new ServerPingMonitor(servers, () -> 0)) {
            servers.hear("NA");
            servers.unknown.add("RAFTZ");

            assertThat(monitor.ask("$SYS.REQ.SERVER.NA.RAFTZ", "{}", LONG))
                    .isEqualTo(new ClusterQuery.Reply.NobodyThere());
            assertThat(monitor.gone("NA")).isFalse();
        }
    }

    @Test
    void jetStreamApiRequestIsPassedOnWithoutALivenessCheck() throws Exception {
        try (var monitor = new ServerPingMonitor(servers, () -> 0)) {
            servers.hear("NA");

            assertThat(monitor.ask("$JS.API.SERVER.REMOVE", "{}", LONG)).isInstanceOf(ClusterQuery.Reply.Answer.class);
            assertThat(servers.asked).containsExactly("$JS.API.SERVER.REMOVE");
        }
    }

    @Test
    void monitorSwitchesServerOnlyAfterFiveSecondsOfMissedReplies() throws Exception {
        var now = new AtomicLong(1);
        try (var monitor = new ServerPingMonitor(servers, now::get)) {
            for (int second = 0; second < 5; second++) {
                monitor.switchServer();
                now.addAndGet(1_000_000_000L);
            }
            assertThat(servers.switched).isZero();

            monitor.switchServer();

            assertThat(servers.switched).isOne();
        }
    }

    /** Fake servers. A dead one swallows the first request, and has no responder for the next. */
    private static final class Servers implements ClusterQuery {
        final List<String> asked = new ArrayList<>();
        final TreeSet<String> dead = new TreeSet<>();
        final TreeSet<String> slow = new TreeSet<>();
        final TreeSet<String> unknown = new TreeSet<>();
        int switched;
        private Consumer<String> answers = a -> {};

        @Override
        public boolean switchServer() {
            switched++;
            return true;
        }

        void hear(String... ids) {
            for (String id : ids) {
                answers.accept("{\"server\":{\"name\":\"n" + id + "\",\"id\":\"" + id
                        + "\",\"cluster\":\"C\",\"ver\":\"2.12.8\",\"host\":\"h\",\"jetstream\":true}}");
            }
        }

        @Override
        public Ongoing keepAsking(String subject, Duration every, Consumer<String> to) {
            answers = to;
            return () -> {};
        }

        @Override
        public List<String> askAll(String subject, String payload, Duration quiet, Duration deadline) {
            return List.of();
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline) {
            return ask(subject, payload, deadline, () -> false);
        }

        @Override
        public Reply ask(String subject, String payload, Duration deadline, BooleanSupplier futile) {
            asked.add(subject);
            if (unknown.stream().anyMatch(subject::endsWith)) {
                return new Reply.NobodyThere();
            }
            boolean isLivenessCheck = subject.endsWith(".STATSZ");
            if (dead.stream().anyMatch(subject::contains)) {
                return isLivenessCheck || !futile.getAsBoolean() ? new Reply.NobodyThere() : new Reply.TimedOut();
            }
            return !isLivenessCheck && slow.stream().anyMatch(subject::contains) && !futile.getAsBoolean()
                    ? new Reply.TimedOut()
                    : new Reply.Answer("{}");
        }

        @Override
        public void close() {}
    }
}
