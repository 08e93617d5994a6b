package io.stretchc.drill.random;

import java.util.ArrayList;
import java.util.List;

/** Deals cards in a seeded order, and shuffles them again when none is left. So a short run has every card, too. */
final class SeededDeck<T> {
    private final SeededChoices choices;
    private final String name;
    private final List<T> cards;
    private final List<T> remaining = new ArrayList<>();
    private int dealt;

    SeededDeck(SeededChoices choices, String name, List<T> cards) {
        this.choices = choices;
        this.name = name;
        this.cards = cards;
    }

    T deal() {
        if (remaining.isEmpty()) {
            remaining.addAll(cards);
        }
        dealt++;
        return remaining.remove(choices.below(remaining.size(), name + " " + dealt));
    }
}
