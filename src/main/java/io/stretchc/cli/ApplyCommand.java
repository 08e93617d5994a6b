package io.stretchc.cli;

import io.stretchc.application.apply.ApplyOptions;
import io.stretchc.application.apply.ApplyRun;
import io.stretchc.application.plan.Comparisons;
import io.stretchc.application.plan.ConfigChangePlanner;
import io.stretchc.application.plan.PlanMaking;
import io.stretchc.application.plan.PlanRequest;
import io.stretchc.application.plan.RecommendationPresenter;
import io.stretchc.application.session.Console;
import io.stretchc.application.session.ExitCode;
import io.stretchc.application.session.PlanFile;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.diag.Messages;
import io.stretchc.nats.CredentialsException;
import io.stretchc.recovery.codec.PlanCodec;
import io.stretchc.recovery.run.Recorder.RecorderFault;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** {@code stretchc apply}: carries a plan out. */
final class ApplyCommand extends Command {
    private static final String DUE = "plan.yaml";

    final String help = says("""
            Carry out a plan on a live cluster, or continue it where an earlier run stopped.

            Checks before each step what must hold, skips a step whose result already holds, and checks the
            result after each step. Everything is recorded in a journal: after any interruption, even a kill,
            the same command continues and comes to the same end. Finds the login like `observe`.

              stretchc apply plan.yaml --dry-run
              stretchc apply plan.yaml --approve 3f2a9c1d07be --attest-lost us --reason "fire, power is cut"
              stretchc apply plan.yaml
            """);
    private final Value<String> file =
            argument("PLAN", "Plan file. For a topology file, the plan that is due is made first, as `plan.yaml`.");
    private final Value<@Nullable String> topology = text("--topology FILE", """
            The topology that the plan was made from, if it is not in this directory, in topologies/ or beside
            the plan.""");
    private final Value<@Nullable String> approve =
            text("--approve ID", "Approve the plan with this id; at least its first 12 digits.");
    private final Value<Boolean> yes = flag("--yes", "Approve the plan if none of its steps is irreversible.");
    private final Value<List<String>> lost = texts("--attest-lost SITE", """
            Confirm that a site is gone or fenced: its servers do not run and will not start by themselves.""");
    private final Value<@Nullable String> reason = text("--reason TEXT", "How you know it; recorded in the journal.");
    private final Value<Boolean> copiesMade =
            flag("--copies-made", "You have already copied the stores of the survivors; stretchc makes no copies.");
    private final Value<Boolean> noCopies = flag("--no-copy-stores", "Go on without copies of the survivors' stores.");
    private final Value<Boolean> storesEmpty = flag("--stores-empty", """
            Confirm that the servers which the plan starts with an empty store have no data. Needed without a terminal
            if the `command` lifecycle has no `set_aside`.""");
    private final Value<@Nullable String> copies = text("--copies DIR", """
            Directory for the copies of stores (default: PLAN.stores). Each run makes a new directory in it.""");
    private final Value<@Nullable String> backups =
            text("--backups DIR", "Directory of the backups that the plan restores streams from, as given to `plan`.");
    private final Value<@Nullable String> backupTo =
            text("--backup-to DIR", "Before the first step, back up every stream that has a leader to DIR, or stop.");
    private final Value<Boolean> dryRun =
            flag("--dry-run", "Show what would be done; change nothing and write nothing.");
    private final Value<Boolean> noLock = flag("--no-lock", """
            Do not acquire the cluster lock. Use this only if the lock cannot be checked and no other apply is running.""");
    private final Value<@Nullable String> pauseAfter = text("--pause-after STEP", "Stop after this step.");
    private final Value<@Nullable String> journal =
            text("--journal FILE", "Journal file (default: PLAN.journal.jsonl).");
    private final Value<String> out = option("--out DIR", """
            Directory into which `compile` wrote the configurations of servers (default: out).""", "out");
    private final Value<Integer> moves =
            option("--moves N", "How many streams may move at the same time (default: 32).", 32);
    private final Value<Long> moveMegabytes = option("--move-bytes MB", """
            How many megabytes of streams may move at the same time (default: 64); one stream may always move, and those
            without a leader.""", 64L);
    private final ConnectionOptions connection = with(new ConnectionOptions());

    @Override
    ExitCode run(Console console) throws QueryFault, CredentialsException, RecorderFault {
        if (!lost.get().isEmpty()
                && (reason.get() == null
                        || reason.get().isBlank()
                        || reason.get().equals("..."))) {
            throw misuse(
                    "`--attest-lost` needs `--reason` in words of your own: say how you know that the site is gone.");
        }
        if (copiesMade.get() && noCopies.get()) {
            throw misuse("`--copies-made` and `--no-copy-stores` cannot be used together.");
        }
        atLeast(1, moves);
        atLeast(0, moveMegabytes);
        if (file.get().equals("-") && journal.get() == null) {
            throw misuse("A plan from standard input needs `--journal`.");
        }
        boolean due = PlanFile.isTopology(file.get());
        String made = due ? DUE : file.get();
        if (due) {
            ExitCode planned = planned(console);
            if (planned != ExitCode.DIFFERENT) {
                return planned;
            }
        }
        PlanCodec.Reading.Good plan = PlanFile.read(made, console);
        String pause = pauseAfter.get();
        if (pause != null
                && plan.plan().steps().stream().noneMatch(s -> s.id().text().equals(pause))) {
            throw misuse("The plan has no step " + Messages.of(pause) + "; `stretchc show` lists them.");
        }
        return new ApplyRun(
                        console,
                        options(made, due ? file.get() : topology.get()),
                        plan.plan(),
                        plan.id(),
                        Comparisons.of(console))
                .run();
    }

    /** Makes the plan that is due, and shows it in short; ends with DIFFERENT when there is one. */
    private ExitCode planned(Console console) {
        var request = new PlanRequest(file.get(), null, DUE, true, true, connection.connection());
        return new PlanMaking(console, request)
                .due(
                        new ConfigChangePlanner(console, null, List.of(), false),
                        new RecommendationPresenter.Answers(lost.get(), List.of()),
                        null,
                        backups.get());
    }

    private ApplyOptions options(String plan, @Nullable String from) {
        return new ApplyOptions(
                plan,
                from,
                approve.get(),
                yes.get(),
                lost.get().stream().map(l -> FailureScope.named(List.of(l))).toList(),
                reason.get(),
                copiesMade.get(),
                noCopies.get(),
                storesEmpty.get(),
                copies.get(),
                backups.get(),
                backupTo.get(),
                dryRun.get(),
                noLock.get(),
                pauseAfter.get(),
                journal.get(),
                out.get(),
                moves.get(),
                moveMegabytes.get(),
                connection.connection());
    }
}
