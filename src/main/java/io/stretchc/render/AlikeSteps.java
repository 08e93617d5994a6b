package io.stretchc.render;

import io.stretchc.language.diag.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Neighbouring steps that do the same for one server or stream after the other.
 *
 * @param number the number of the first of them in the plan
 * @param period how many steps each server or stream takes
 */
record AlikeSteps(int number, int period, List<Step> steps) {
    private static final int LONGEST_PERIOD = 4;
    private static final int MOST_NAMES = 6;
    private static final int MOST_SHOWN = 20;

    /** The steps of a plan in their order. The point of no return is always the first of its group. */
    static List<AlikeSteps> of(Plan plan) {
        var groups = new ArrayList<AlikeSteps>();
        List<Step> all = plan.steps();
        for (int from = 0; from < all.size(); ) {
            AlikeSteps group = new AlikeSteps(from + 1, 1, all.subList(from, from + 1));
            for (int period = 1; period <= LONGEST_PERIOD && group.steps.size() == 1; period++) {
                int end = from + period;
                while (end < all.size() && repeats(plan, from, period, end)) {
                    end++;
                }
                int whole = (end - from) / period * period;
                if (whole > period) {
                    group = new AlikeSteps(from + 1, period, all.subList(from, from + whole));
                }
            }
            groups.add(group);
            from += group.steps.size();
        }
        return groups;
    }

    /** Returns whether a step does for another server or stream what its counterpart at the beginning does for the first. */
    private static boolean repeats(Plan plan, int from, int period, int at) {
        List<Step> all = plan.steps();
        int place = (at - from) % period;
        Step model = all.get(from + place);
        Step step = all.get(at);
        String first = title(all.get(from));
        String other = title(all.get(at - place));
        return !plan.turnsAt(step)
                && (place == 0 || !plan.turnsAt(model))
                && PlanWords.kind(step).equals(PlanWords.kind(model))
                && (period == 1
                        || (title(step) + " ")
                                .equals((title(model) + " ")
                                        .replace(" " + unlike(other, first) + " ", " " + unlike(first, other) + " ")));
    }

    private static String title(Step step) {
        return step.action().title();
    }

    /** The words of a title that differ from those of the first one: the names. */
    private static String unlike(String first, String title) {
        String[] a = first.split(" ", -1);
        String[] b = title.split(" ", -1);
        int head = 0;
        while (head < Math.min(a.length, b.length) && a[head].equals(b[head])) {
            head++;
        }
        int tail = 0;
        while (tail < Math.min(a.length, b.length) - head && a[a.length - 1 - tail].equals(b[b.length - 1 - tail])) {
            tail++;
        }
        return String.join(" ", Arrays.asList(b).subList(head, b.length - tail));
    }

    /** The steps for the first server or stream, which tell how it goes for the others. */
    List<Step> first() {
        return steps.subList(0, period);
    }

    /** The greatest risk of them. */
    Risk risk() {
        return first().stream().map(Step::risk).max(Comparator.naturalOrder()).orElse(Risk.SAFE);
    }

    /** Those whose commands are shown. */
    List<Step> shown() {
        return steps.subList(0, Math.min(steps.size(), MOST_SHOWN));
    }

    int more() {
        return steps.size() - shown().size();
    }

    /** Their numbers in the plan: {@code 3} or {@code 3–7}. */
    String numbers() {
        return number + (steps.size() == 1 ? "" : "–" + (number + steps.size() - 1));
    }

    /** The titles of the first ones, and the names for which the others do the same. Names are unescaped. */
    String title() {
        String title = first().stream()
                .map(AlikeSteps::title)
                .map(t -> t.substring(0, 1).toLowerCase(Locale.ROOT) + t.substring(1))
                .collect(Collectors.joining(", "));
        List<String> others = IntStream.range(1, steps.size() / period)
                .mapToObj(i -> unlike(title(steps.get(0)), title(steps.get(i * period))))
                .filter(n -> !n.isEmpty())
                .toList();
        return title.substring(0, 1).toUpperCase(Locale.ROOT)
                + title.substring(1)
                + (others.isEmpty() ? "" : "; the same for " + Messages.some(others, MOST_NAMES, 2));
    }
}
