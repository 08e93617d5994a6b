package io.stretchc.lab.load;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamConfig;
import io.stretchc.cluster.snapshot.StreamState;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

final class ApplicationsTest {
    private final VirtualTime time = new VirtualTime();
    private final FakeCluster cluster = new FakeCluster();
    private final Applications applications = new Applications(
            new ApplicationTargets(List.of("A", "B"), List.of("SETTINGS"), 3), cluster, time, () -> time.now.toNanos());

    @Test
    void everyApplicationStartsAtItsRateAndEndsAfterItsLifetime() {
        applications.keepRunning();
        time.advance(Duration.ofSeconds(61));

        assertThat(applications.counts())
                .containsExactly(
                        new Applications.Counts(Application.READERS, 30, 0),
                        new Applications.Counts(Application.WATCHERS, 12, 0),
                        new Applications.Counts(Application.SESSIONS, 12, 0),
                        new Applications.Counts(Application.JOBS, 6, 0));
        assertThat(cluster.existing)
                .containsExactlyInAnyOrder(
                        "A/SESSION_8",
                        "B/SESSION_9",
                        "A/SESSION_10",
                        "B/SESSION_11",
                        "DRILL_JOB_3",
                        "DRILL_JOB_4",
                        "DRILL_JOB_5");
        assertThat(cluster.watchers).isEqualTo(2);
        assertThat(cluster.reads).startsWith("A", "B", "A");
    }

    @Test
    void whatWasCreatedWithoutAResponseIsDeletedAfterTheOutage() {
        cluster.isDown = true;
        assertThat(applications.startOnce(List.of(Application.SESSIONS, Application.JOBS)))
                .containsOnlyKeys(Application.SESSIONS, Application.JOBS);
        time.advance(Duration.ofMinutes(5));
        assertThat(cluster.existing).containsExactly("A/SESSION_0", "DRILL_JOB_0");

        cluster.isDown = false;
        time.advance(Duration.ofSeconds(3));

        assertThat(cluster.existing).isEmpty();
        assertThat(applications.counts()).contains(new Applications.Counts(Application.JOBS, 0, 1));
    }

    @Test
    void applicationsContinueAfterAnOutage() {
        applications.keepRunning();
        cluster.isDown = true;
        time.advance(Duration.ofSeconds(21));
        cluster.isDown = false;
        time.advance(Duration.ofSeconds(10));

        assertThat(applications.counts()).contains(new Applications.Counts(Application.READERS, 5, 10));
    }

    @Test
    void anOutageIncludesBriefRecoveriesButNotLaterFailures() {
        applications.keepRunning();
        assertThat(applications.longestOutage(Application.READERS)).isZero();

        for (int upSeconds : List.of(10, 60, 0)) {
            cluster.isDown = true;
            time.advance(Duration.ofSeconds(20));
            cluster.isDown = false;
            time.advance(Duration.ofSeconds(upSeconds));
        }

        assertThat(applications.longestOutage(Application.READERS)).hasSeconds(50);
    }

    @Test
    void streamsThatAFurtherConsumerWouldDisturbAreLeftOut() {
        ApplicationTargets targets = ApplicationTargets.among(
                List.of(
                        stream("ORDERS", "limits", "{}"),
                        stream("QUEUE", "workqueue", "{}"),
                        stream("EVENTS", "interest", "{}"),
                        stream("LIMITED", "limits", "{\"max_consumers\":2}")),
                2);

        assertThat(targets).isEqualTo(new ApplicationTargets(List.of("ORDERS"), List.of(), 2));
        assertThat(targets.applications()).doesNotContain(Application.WATCHERS);
    }

    @Test
    void aBucketGetsWatchersOnly() {
        ApplicationTargets targets = ApplicationTargets.among(List.of(stream("KV_SETTINGS", "limits", "{}")), 6);

        assertThat(targets).isEqualTo(new ApplicationTargets(List.of(), List.of("SETTINGS"), 3));
        assertThat(targets.applications()).containsExactly(Application.WATCHERS, Application.JOBS);
    }

    private static StreamState stream(String name, String retention, String json) {
        var config = new StreamConfig(3, null, List.of(), List.of(name), "file", retention, json);
        return new StreamState("APP", name, config, List.of(), List.of(), new StreamState.Live(null, List.of()));
    }

    private static final class VirtualTime implements Applications.Scheduler {
        private final PriorityQueue<Task> tasks = new PriorityQueue<>(Comparator.comparing(Task::due));
        private Duration now = Duration.ZERO;

        private record Task(Duration due, Runnable work) {}

        @Override
        public void after(Duration delay, Runnable task) {
            tasks.add(new Task(now.plus(delay), task));
        }

        void advance(Duration duration) {
            Duration end = now.plus(duration);
            while (!tasks.isEmpty() && tasks.element().due().compareTo(end) <= 0) {
                Task task = tasks.remove();
                now = task.due();
                task.work().run();
            }
            now = end;
        }
    }

    /** While it is down, it creates what is requested without responding, and deletes nothing. */
    private static final class FakeCluster implements ApplicationTransport {
        private final Set<String> existing = new TreeSet<>();
        private final List<String> reads = new ArrayList<>();
        private int watchers;
        private boolean isDown;

        @Override
        public void readLast(String stream, Duration inactiveThreshold) throws QueryFault {
            respond();
            reads.add(stream);
        }

        @Override
        public Cleanup watch(String bucket) throws QueryFault {
            respond();
            watchers++;
            return () -> watchers--;
        }

        @Override
        public void createDurable(String stream, String consumer) throws QueryFault {
            existing.add(stream + "/" + consumer);
            respond();
        }

        @Override
        public void deleteConsumer(String stream, String consumer) throws QueryFault {
            respond();
            existing.remove(stream + "/" + consumer);
        }

        @Override
        public void createAndPublish(String stream, int replicas) throws QueryFault {
            existing.add(stream);
            respond();
        }

        @Override
        public void deleteStream(String stream) throws QueryFault {
            respond();
            existing.remove(stream);
        }

        private void respond() throws QueryFault {
            if (isDown) {
                throw QueryFault.lost("no response");
            }
        }
    }
}
