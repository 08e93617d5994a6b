package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.StreamState;
import io.stretchc.drill.report.ApplicationResult;
import io.stretchc.lab.load.Application;
import io.stretchc.lab.load.ApplicationTargets;
import io.stretchc.lab.load.Applications;
import io.stretchc.lab.nats.JnatsApplicationTransport;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.platform.system.Threads;
import io.stretchc.platform.text.Messages;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** Runs the {@link Applications} during a part of a drill, and records what they achieved. */
final class DrillApplications {
    /** During an outage, every request occupies a thread until it times out. */
    private static final int THREADS = 16;

    private static final Duration RECOVERY_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration RECOVERY_POLL_INTERVAL = Duration.ofSeconds(1);

    private final DrillSession session;
    private final Applications applications;

    /** The part of a drill during which the applications run. */
    interface Work {
        void run() throws DrillException;
    }

    /** The state in which the work leaves the cluster. */
    enum EndState {
        /** Every application that worked at the start must work again. */
        HEALTHY,
        /** Streams may be unavailable, and so may their applications. */
        DEGRADED
    }

    private DrillApplications(DrillSession session, Applications applications) {
        this.session = session;
        this.applications = applications;
    }

    /** Does the work while the applications run in an account, unless the drill's options turn them off. */
    static void runDuring(DrillSession session, String account, EndState endState, Work work) throws DrillException {
        if (!session.options().applications()) {
            work.run();
            return;
        }
        ApplicationTargets targets = chooseTargets(session, account);
        ScheduledExecutorService executor = Threads.scheduledPool("application", THREADS);
        try (JnatsApplicationTransport transport = connect(session, account)) {
            var applications = new Applications(
                    targets, transport, (delay, task) -> schedule(executor, delay, task), System::nanoTime);
            try {
                new DrillApplications(session, applications).run(targets.applications(), endState, work);
            } finally {
                session.results().recordApplications(resultsOf(applications));
                executor.shutdownNow();
            }
        }
    }

    private void run(List<Application> all, EndState endState, Work work) throws DrillException {
        List<Application> working = start(all);
        work.run();
        if (endState == EndState.HEALTHY) {
            checkRecovered(working);
        }
    }

    /** Returns the applications that work. The limits of an account can rule one out, which is no fault of a plan. */
    private List<Application> start(List<Application> all) {
        session.progress().begin(DrillPhase.START_APPLICATIONS, titlesOf(all));
        long startNanos = System.nanoTime();
        Map<Application, String> failures = applications.startOnce(all);
        failures.forEach((application, reason) -> session.progress()
                .notice("Warning: the " + application.title() + " fail before any disruption: " + reason));
        applications.keepRunning();
        String outcome = failures.isEmpty() ? "Started " + titlesOf(all) : String.join("\n", failures.values());
        session.shell().recordSuccess("start applications", CommandResult.ofAction(outcome), startNanos);
        return all.stream()
                .filter(application -> !failures.containsKey(application))
                .toList();
    }

    private void checkRecovered(List<Application> working) throws DrillException {
        var failing = new ArrayList<>(working);
        String reasons = DrillShell.poll(RECOVERY_TIMEOUT, RECOVERY_POLL_INTERVAL, () -> {
            Map<Application, String> failures = applications.startOnce(failing);
            failing.retainAll(failures.keySet());
            return String.join("\n", failures.values());
        });
        if (!failing.isEmpty()) {
            session.results()
                    .recordViolation(
                            "Applications still fail after the last plan: " + titlesOf(failing) + ".\n" + reasons);
        }
    }

    private static ApplicationTargets chooseTargets(DrillSession session, String account) throws DrillException {
        List<StreamState> streams = session.observe().streams().stream()
                .filter(stream -> stream.account().equals(account))
                .toList();
        return ApplicationTargets.among(
                streams, session.topology().backbone().voters().size());
    }

    private static JnatsApplicationTransport connect(DrillSession session, String account) throws DrillException {
        ConnectionSettings credentials =
                session.cluster().credentials().accounts().get(account);
        if (credentials == null) {
            throw new DrillException("Cannot start the applications: the lab has no user in account "
                    + Messages.quote(account) + ". Pass `--no-applications`.");
        }
        try {
            return JnatsApplicationTransport.connect(credentials);
        } catch (QueryFault e) {
            throw new DrillException("The applications cannot connect: " + Messages.toOneLine(e.getMessage()));
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the tasks count their own failures
    private static void schedule(ScheduledExecutorService executor, Duration delay, Runnable task) {
        try {
            executor.schedule(task, delay.toMillis(), TimeUnit.MILLISECONDS);
        } catch (RejectedExecutionException e) {
            // The applications have been stopped, and what they leave behind goes with the lab.
        }
    }

    private static List<ApplicationResult> resultsOf(Applications applications) {
        return applications.counts().stream()
                .map(counts -> new ApplicationResult(
                        counts.application().title(),
                        counts.succeeded(),
                        counts.failed(),
                        applications.longestOutage(counts.application()).toSeconds()))
                .toList();
    }

    private static String titlesOf(List<Application> some) {
        return some.stream().map(Application::title).collect(Collectors.joining(", "));
    }
}
