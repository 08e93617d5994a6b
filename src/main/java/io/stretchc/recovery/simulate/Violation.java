package io.stretchc.recovery.simulate;

/**
 * A law that a plan breaks, and how.
 *
 * @param step the index of the step in the plan, from 0; the number of steps for a violation at the end
 * @param sentence the counterexample
 */
public record Violation(int step, SafetyRule law, String sentence) {
    /**
     * Returns whether the state of the cluster leaves no way, so that no plan could hold the law: the plan cannot be
     * carried out to its end, or the law is broken before the plan has changed anything. Otherwise the planner is wrong.
     */
    public boolean byState() {
        return switch (law) {
            case WORKS, BEFORE, AFTER, RESTART, END -> true;
            case HOLDER, SPLIT, UNIQUE -> step == 0;
            default -> false;
        };
    }

    @Override
    public String toString() {
        return "step " + step + ", " + law + ": " + sentence;
    }
}
