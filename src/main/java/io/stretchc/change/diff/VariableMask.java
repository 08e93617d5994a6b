package io.stretchc.change.diff;

import io.stretchc.compiler.compile.SettingChanges;
import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.platform.text.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Hides from a comparison the values that a compiled configuration leaves to variables and to files of secrets. */
final class VariableMask {
    private static final Set<String> STORE_KEYS = Set.of("key", "ek", "encryption_key");

    private VariableMask() {}

    /**
     * Replaces each value that the compiled configuration takes from a variable by that variable, and each secret that
     * it takes from a file by that file, so that they compare as equal.
     */
    static ConfBlock apply(ConfBlock running, ConfBlock compiled) {
        var result = new ConfBlock();
        Object secrets = running.containsKey("include") ? null : compiled.get("include");
        running.forEach((name, value) -> {
            Optional<UnresolvedVariable> storeKey =
                    findVariable(running, name).filter(variable -> STORE_KEYS.contains(name.toLowerCase(Locale.ROOT)));
            if (storeKey.isPresent() && compiled.get(name) instanceof UnresolvedVariable) {
                result.put(name, storeKey.get(), running.location(name)); // Another variable means another key.
            } else if (secrets == null || compiled.containsKey(name) || !Secrets.isSecretKey(name)) {
                result.put(name, maskValue(value, compiled.get(name)), running.location(name));
            } else {
                result.put("include", secrets, running.location(name));
            }
        });
        if (secrets != null && secrets.toString().startsWith("secrets/")) {
            result.put("include", secrets, null); // such a file defines only variables
        }
        return result;
    }

    /** Returns the environment variable of a setting, whether or not it had a value when the file was read. */
    private static Optional<UnresolvedVariable> findVariable(ConfBlock block, String name) {
        if (block.get(name) instanceof UnresolvedVariable unresolved) {
            return Optional.of(unresolved);
        }
        return Optional.ofNullable(block.location(name))
                .filter(ConfBlock.Location::fromEnvironment)
                .map(ConfBlock.Location::variable)
                .map(UnresolvedVariable::new);
    }

    private static Object maskValue(Object running, @Nullable Object compiled) {
        if (compiled instanceof UnresolvedVariable) {
            return compiled;
        }
        if (running instanceof ConfBlock first && compiled instanceof ConfBlock second) {
            return apply(first, second);
        }
        return running instanceof List<?> a
                        && compiled instanceof List<?> b
                        && !b.stream().allMatch(String.class::isInstance)
                ? maskItems(a, b)
                : running;
    }

    /**
     * Orders the running items like their compiled counterparts. Both lists are sorted by text, and a variable sorts
     * differently from its value.
     */
    private static List<Object> maskItems(List<?> running, List<?> compiled) {
        var unmatched = new ArrayList<Object>(running);
        var result = new ArrayList<Object>();
        for (Object item : compiled) {
            Object counterpart = findCounterpart(item, unmatched, compiled);
            if (counterpart != null) {
                unmatched.remove(counterpart);
                result.add(maskValue(counterpart, item));
            }
        }
        result.addAll(unmatched);
        return result;
    }

    /** Returns the running item that corresponds to a compiled one; null if there is none. */
    private static @Nullable Object findCounterpart(Object compiled, List<Object> running, List<?> others) {
        if (running.contains(compiled)) {
            return compiled;
        }
        return running.stream()
                .filter(r ->
                        !others.contains(r) && (compiled instanceof UnresolvedVariable || hasSameIdentity(compiled, r)))
                .findFirst()
                .orElse(null);
    }

    private static boolean hasSameIdentity(Object compiled, Object running) {
        return compiled instanceof ConfBlock first
                && running instanceof ConfBlock second
                && SettingChanges.IDENTITY_KEYS.stream()
                        .allMatch(i -> first.get(i) instanceof UnresolvedVariable
                                || Objects.equals(first.get(i), second.get(i)));
    }
}
