package io.stretchc.render;

import static io.stretchc.recovery.steps.Trait.CHANGES_REPLICAS;
import static io.stretchc.recovery.steps.Trait.EMPTIES;
import static io.stretchc.recovery.steps.Trait.MOVES_LEADER;
import static io.stretchc.recovery.steps.Trait.WAITS;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.recovery.journal.StepState;
import io.stretchc.recovery.plan.ConsumerLoss;
import io.stretchc.recovery.plan.LossEntry;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Listing;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.release.Technique;
import java.time.Duration;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The words that all renderers of plans use. Names are unescaped; each renderer escapes them. */
final class PlanWords {
    /** What the commands of steps need before a person can run them. */
    static final String CONTEXTS =
            "The `nats` commands need contexts. `stretchc compile` writes them to `out/<cluster>/contexts`;"
                    + " copy them from there to `~/.config/nats/context`.";

    /** Where the commands are that a page leaves out. */
    static final String MORE = "`stretchc show --format shell` has the commands of all.";

    private static final Pattern NAMES = Pattern.compile("`[^`]*`|\\d+( messages?)?");

    private PlanWords() {}

    static String risk(Risk risk) {
        return risk == Risk.IRREVERSIBLE ? risk.name() : JsonResult.word(risk);
    }

    /** The state that all of these steps have; otherwise they are on their way, unless the run stopped at one. Null when no run is shown. */
    static @Nullable StepState state(List<Step> steps, PlanView view) {
        if (view.states() == null) {
            return null;
        }
        Set<StepState> states = EnumSet.noneOf(StepState.class);
        steps.forEach(s -> states.add(Objects.requireNonNull(view.state(s.id()))));
        if (states.contains(StepState.STOPPED)) {
            return StepState.STOPPED;
        }
        if (states.equals(EnumSet.of(StepState.DONE, StepState.SKIPPED))) {
            return StepState.SKIPPED;
        }
        return states.size() == 1 ? states.iterator().next() : StepState.RUNNING;
    }

    /** How far a run has come with these steps; empty when no run is shown. */
    static String progress(List<Step> steps, PlanView view) {
        StepState state = state(steps, view);
        if (state == null) {
            return "";
        }
        long done = count(steps, StepState.DONE, view);
        long skipped = count(steps, StepState.SKIPPED, view);
        String share = done + " of " + steps.size() + " done" + (skipped == 0 ? "" : ", " + skipped + " skipped");
        return switch (state) {
            case TO_DO -> "to do";
            case RUNNING -> steps.size() == 1 ? "running" : share;
            case DONE -> "done";
            case STOPPED -> "stopped here";
            case SKIPPED -> done == 0 ? "skipped" : share;
        };
    }

    private static long count(List<Step> steps, StepState state, PlanView view) {
        return steps.stream().filter(step -> view.state(step.id()) == state).count();
    }

    private static String fate(LossEntry.Fate fate) {
        return switch (fate) {
            case MAJORITY_ALIVE -> "majority alive";
            case MINORITY_ALIVE -> "minority alive";
            case ONE_COPY_ALIVE -> "one copy alive";
            case NONE_ALIVE -> "no copy alive";
            case SINGLE_ALIVE -> "only copy alive";
            case SINGLE_LOST -> "only copy lost";
            case FEWER_SITES -> "in fewer sites";
            case FEWER_REPLICAS -> "with fewer replicas";
            case MESSAGES_DELETED -> "messages deleted";
        };
    }

    private static String fate(ConsumerLoss.Fate fate) {
        return switch (fate) {
            case LOST -> "position lost";
            case GOES_BACK -> "position goes back";
            case KEPT -> "position kept";
            case WAITS -> "waits";
        };
    }

    /**
     * What becomes of a stream or of consumers.
     *
     * @param brief the name in a list of those that stand together, with what is different
     */
    record Loss(String name, String account, String fate, boolean bad, String why, String brief) {
        private static Loss of(LossEntry l) {
            return new Loss(
                    l.stream(), l.account(), PlanWords.fate(l.fate()), !l.fate().whole(), l.why(), held(l));
        }

        private static Loss of(ConsumerLoss l) {
            String names = String.join(", ", l.consumers());
            return new Loss(
                    (l.consumers().size() == 1 ? "consumer " : "consumers ") + names + " of " + l.stream(),
                    l.account(),
                    PlanWords.fate(l.fate()),
                    l.fate() == ConsumerLoss.Fate.LOST,
                    l.why(),
                    l.stream() + " (" + names + ")");
        }

        /** What survives of a stream, {@code foo (emea_1, up to 5)}, or comes back. */
        private static String held(LossEntry l) {
            LossEntry.Deletion deleted = l.deleted();
            if (deleted != null) {
                return l.stream() + " (" + (deleted.upperBound() ? "up to " : "")
                        + Messages.count(deleted.messages(), "message") + ")";
            }
            String held = l.backup() != null
                    ? l.backup().sentence().replace("`", "")
                    : l.survivors().isEmpty() ? "" : Listing.all(l.survivors()) + ", up to " + l.lastSequence();
            return l.stream() + (held.isEmpty() ? "" : " (" + held + ")");
        }

        /** What is said of it, without numbers of messages, and without what its brief form tells. */
        private String shape() {
            return NAMES.matcher(why)
                    .replaceAll(
                            m -> m.group(1) != null || brief.contains(m.group().replace("`", ""))
                                    ? ""
                                    : Matcher.quoteReplacement(m.group()));
        }
    }

    /**
     * The loss report: streams, the greatest losses first, then consumers. Entries that differ only in what their brief
     * forms tell stand together: the first of them tells what becomes of all.
     */
    static List<List<Loss>> losses(Plan plan) {
        Stream<LossEntry> worst = plan.losses().stream()
                .sorted(Comparator.comparing(l -> l.fate().gone() ? 0 : l.fate().whole() ? 2 : 1));
        return FindingGroup.groups(
                Stream.concat(worst.map(Loss::of), plan.consumers().stream().map(Loss::of)),
                l -> List.of(l.account(), l.fate(), l.shape()));
    }

    /** All but the first of entries that stand together; empty for a single one. */
    static String others(List<Loss> alike) {
        return alike.stream().skip(1).map(Loss::brief).collect(Collectors.joining(", "));
    }

    /** A sentence without its names and numbers. */
    private static String shape(String why) {
        return NAMES.matcher(why).replaceAll("");
    }

    /** How many steps there are, and from which one on nothing can be undone. */
    static String steps(Plan plan) {
        List<Step> steps = plan.steps();
        int turn = IntStream.range(0, steps.size())
                .filter(i -> plan.turnsAt(steps.get(i)))
                .findFirst()
                .orElse(-1);
        return Messages.count(steps.size(), "step")
                + (turn < 0 ? "; all can be undone." : "; from step " + (turn + 1) + " on, there is no way back.");
    }

    /** The text for a loss report without entries. */
    static String noLoss(Plan plan) {
        List<ServerName> emptied = plan.steps().stream()
                .filter(s -> s.action().is(EMPTIES))
                .flatMap(s -> Stream.ofNullable(s.action().server()))
                .toList();
        if (!emptied.isEmpty() && !plan.scenario().changesTopology()) { // a new server has no data
            return "The JetStream data on " + Messages.all(emptied)
                    + " is deleted. Copy it first if you miss messages.";
        }
        List<Step> changes = plan.steps().stream()
                .filter(s -> s.action().stream() != null && !s.action().is(WAITS))
                .toList();
        if (changes.isEmpty()) {
            return "Nothing: no stream is affected.";
        }
        // plans of older releases have no entry for deleted messages
        if (changes.stream().anyMatch(s -> s.risk() == Risk.IRREVERSIBLE && s.undo() != null)) {
            return "Messages that the new settings of streams do not keep: nats-server deletes them at once.";
        }
        return changes.stream()
                        .map(Step::action)
                        .anyMatch(a -> a.is(CHANGES_REPLICAS) || a.leavesStream() != null || a.is(MOVES_LEADER))
                ? "Nothing: a stream leaves a server only when others hold all of its messages."
                : "Nothing: every stream stays on its servers.";
    }

    /** How the meta group gets its quorum back; empty if it has one. */
    static String technique(Plan plan) {
        Technique technique = plan.strategy().technique();
        return technique == null ? "" : technique.title();
    }

    /**
     * What steps have in common that differ only in the names of servers and streams, and in numbers such as sizes. Only the
     * first of such steps is shown with its reason, conditions and undo.
     */
    static List<Object> kind(Step step) {
        return List.of(
                step.action().getClass(),
                step.risk(),
                shape(step.reason()),
                step.undo() == null ? "" : shape(step.undo()),
                Stream.concat(step.before().stream(), step.after().stream())
                        .map(Object::getClass)
                        .toList());
    }

    static String duration(Duration within) {
        long seconds = within.toSeconds();
        return seconds % 60 == 0 ? seconds / 60 + " min" : seconds + " s";
    }
}
