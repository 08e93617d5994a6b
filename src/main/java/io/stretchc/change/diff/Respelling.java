package io.stretchc.change.diff;

import io.stretchc.compiler.compile.SettingChange;
import io.stretchc.compiler.compile.SettingChange.How;
import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.release.KnownSettings;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Recognizes configurations that nats-server parses into the same options, so that it can always reload one in place of
 * the other (2.11 to 2.15). Explicit defaults and reordered lists mean the same too, but may give other options.
 */
final class Respelling {
    private static final Pattern QUANTITY = Pattern.compile("\\d[\\d.\\p{L}]*");

    private Respelling() {}

    /** Returns whether two configurations differ only in units, and in synonyms or the case of settings. */
    static boolean isOnlyDifference(ConfBlock before, ConfBlock after) {
        List<SettingChange> changes = SettingChanges.between(before, after);
        return changes.stream().allMatch(change -> isAddedOrRemoved(change) || isOfQuantity(change))
                && canonicalNames(changes, How.ADDED).equals(canonicalNames(changes, How.REMOVED))
                && SettingChanges.betweenMeanings(before, after).isEmpty();
    }

    private static boolean isAddedOrRemoved(SettingChange change) {
        return change.how() == How.ADDED || change.how() == How.REMOVED;
    }

    private static boolean isOfQuantity(SettingChange change) {
        return QUANTITY.matcher(change.before()).matches()
                && QUANTITY.matcher(change.after()).matches();
    }

    private static List<String> canonicalNames(List<SettingChange> changes, How how) {
        return changes.stream()
                .filter(change -> change.how() == how)
                .map(change -> canonicalName(change.name().toLowerCase(Locale.ROOT)))
                .sorted()
                .toList();
    }

    private static String canonicalName(String path) {
        int dot = path.lastIndexOf('.');
        String block = dot < 0 ? KnownSettings.TOP : path.substring(0, dot);
        return block + "." + KnownSettings.canonicalName(block, path.substring(dot + 1));
    }
}
