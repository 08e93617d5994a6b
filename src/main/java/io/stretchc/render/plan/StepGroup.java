package io.stretchc.render.plan;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Plan;
import io.stretchc.recovery.steps.Risk;
import io.stretchc.recovery.steps.Step;
import io.stretchc.render.SentenceValues;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Consecutive steps that repeat one round of up to four steps for one server or stream after another. Renderers show
 * the first round in full, and only name the servers or streams of the others.
 *
 * @param firstNumber the number of the first step in the plan, counted from 1
 * @param roundLength the number of steps for each server or stream
 */
public record StepGroup(int firstNumber, int roundLength, List<Step> steps) {
    private static final int MAX_ROUND_LENGTH = 4;
    private static final int MAX_NAMES_IN_TITLE = 6;
    private static final int MAX_STEPS_WITH_COMMANDS = 20;

    /** Splits the steps of a plan into groups. The point of no return is always the first step of its group. */
    public static List<StepGroup> groupAll(Plan plan) {
        var groups = new ArrayList<StepGroup>();
        int start = 0;
        while (start < plan.steps().size()) {
            StepGroup group = findGroupAt(plan, start);
            groups.add(group);
            start += group.steps.size();
        }
        return groups;
    }

    /** Returns one group for each step of a plan. */
    public static List<StepGroup> ofEachStep(Plan plan) {
        return IntStream.range(0, plan.steps().size())
                .mapToObj(index -> ofSingleStep(index + 1, plan.steps().get(index)))
                .toList();
    }

    private static StepGroup ofSingleStep(int number, Step step) {
        return new StepGroup(number, 1, List.of(step));
    }

    /**
     * Returns a value that is equal for steps that differ only in names and numbers. Of such steps, only the first is
     * shown with its reason, conditions and undo.
     */
    public static Object similarityKey(Step step) {
        List<?> conditionKinds = Stream.concat(step.before().stream(), step.after().stream())
                .map(Object::getClass)
                .toList();
        String undo = step.undo() == null ? "" : SentenceValues.removeNamesAndNumbers(step.undo());
        return List.of(
                step.action().getClass(),
                step.risk(),
                SentenceValues.removeNamesAndNumbers(step.reason()),
                undo,
                conditionKinds);
    }

    /** Returns the steps for the first server or stream. */
    List<Step> firstRound() {
        return steps.subList(0, roundLength);
    }

    public Risk highestRisk() {
        return firstRound().stream()
                .map(Step::risk)
                .max(Comparator.naturalOrder())
                .orElse(Risk.SAFE);
    }

    /** Returns the steps whose manual instructions a page shows. */
    List<Step> stepsWithCommands() {
        return steps.subList(0, Math.min(steps.size(), MAX_STEPS_WITH_COMMANDS));
    }

    /** Returns the numbers of the steps in the plan, such as {@code 3} or {@code 3–7}. */
    public String numberRange() {
        int lastNumber = firstNumber + steps.size() - 1;
        return steps.size() == 1 ? Integer.toString(firstNumber) : firstNumber + "–" + lastNumber;
    }

    /** Joins the titles of the first round, and names the servers or streams of the others. Names are not escaped. */
    public String title() {
        String titles = firstRound().stream()
                .map(StepGroup::titleOf)
                .map(title -> title.substring(0, 1).toLowerCase(Locale.ROOT) + title.substring(1))
                .collect(Collectors.joining(", "));
        String sentence = titles.substring(0, 1).toUpperCase(Locale.ROOT) + titles.substring(1);
        List<String> otherSubjects = IntStream.range(1, steps.size() / roundLength)
                .mapToObj(round -> findDifferingWords(titleOf(steps.get(round * roundLength)), titleOf(steps.get(0))))
                .filter(subject -> !subject.isEmpty())
                .toList();
        return otherSubjects.isEmpty()
                ? sentence
                : sentence + "; repeat for " + Messages.joinAbbreviated(otherSubjects, MAX_NAMES_IN_TITLE, 2);
    }

    /** Returns the group with the shortest round that repeats at this index, or else the single step. */
    private static StepGroup findGroupAt(Plan plan, int start) {
        List<Step> steps = plan.steps();
        for (int roundLength = 1; roundLength <= MAX_ROUND_LENGTH; roundLength++) {
            int end = start + roundLength;
            while (end < steps.size() && repeatsFirstRound(plan, start, roundLength, end)) {
                end++;
            }
            int completeRounds = (end - start) / roundLength;
            if (completeRounds > 1) {
                return new StepGroup(
                        start + 1, roundLength, steps.subList(start, start + completeRounds * roundLength));
            }
        }
        return ofSingleStep(start + 1, steps.get(start));
    }

    /**
     * Returns whether the step at the index does for the subject of its round what the first round does for its own.
     */
    private static boolean repeatsFirstRound(Plan plan, int start, int roundLength, int index) {
        List<Step> steps = plan.steps();
        int offset = (index - start) % roundLength;
        Step step = steps.get(index);
        Step counterpart = steps.get(start + offset);
        boolean hidesPointOfNoReturn =
                plan.isPointOfNoReturn(step) || (offset > 0 && plan.isPointOfNoReturn(counterpart));
        if (hidesPointOfNoReturn || !similarityKey(step).equals(similarityKey(counterpart))) {
            return false;
        }
        if (roundLength == 1) {
            return true;
        }
        String firstRoundTitle = titleOf(steps.get(start));
        String thisRoundTitle = titleOf(steps.get(index - offset));
        String firstSubject = findDifferingWords(firstRoundTitle, thisRoundTitle);
        String thisSubject = findDifferingWords(thisRoundTitle, firstRoundTitle);
        // The spaces make the replacement match complete words only.
        String expectedTitle = (titleOf(counterpart) + " ").replace(" " + firstSubject + " ", " " + thisSubject + " ");
        return expectedTitle.equals(titleOf(step) + " ");
    }

    /**
     * Returns the title without the leading and trailing words that it shares with the other one. That leaves the
     * names.
     */
    private static String findDifferingWords(String title, String otherTitle) {
        List<String> words = List.of(title.split(" ", -1));
        List<String> otherWords = List.of(otherTitle.split(" ", -1));
        int shorterLength = Math.min(words.size(), otherWords.size());
        int prefix = 0;
        while (prefix < shorterLength && words.get(prefix).equals(otherWords.get(prefix))) {
            prefix++;
        }
        int suffix = 0;
        while (prefix + suffix < shorterLength
                && words.get(words.size() - 1 - suffix).equals(otherWords.get(otherWords.size() - 1 - suffix))) {
            suffix++;
        }
        return String.join(" ", words.subList(prefix, words.size() - suffix));
    }

    private static String titleOf(Step step) {
        return step.action().title();
    }
}
