package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Place;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Gives each secret of the configurations a name, which the topology has in its place. A running server cannot get another
 * environment variable. So only what it reads from its environment now stays a variable; everything else comes from files that
 * its configuration includes, and a reload is enough.
 *
 * @param inFiles whether servers read secrets from files; otherwise from their environment, as in Kubernetes
 * @param all all secrets by their names
 */
record SecretNames(boolean inFiles, SortedMap<String, Secret> all) {
    /** The directory of the files with secrets, beside {@code accounts.conf}. */
    static final String DIRECTORY = "secrets/";

    /**
     * The reference to a secret in a setting that can be anywhere.
     *
     * @param owner whose secret it is, such as a user; a variable that the configuration itself refers to keeps its name
     */
    Map<String, Object> reference(ConfBlock block, String name, String owner) {
        return reference(String.valueOf(block.get(name)), block.place(name), owner, name);
    }

    /** The reference to a value that stands at this place. */
    Map<String, Object> reference(String value, @Nullable Place place, String owner, String name) {
        return new LinkedHashMap<>(Map.of("env", named(null, value, place, owner, name)));
    }

    /** The reference to the password or the token of a user, which can be alone in a file. */
    Map<String, Object> password(ConfBlock block, String name, String owner) {
        Place place = block.place(name);
        String value = String.valueOf(block.get(name));
        return !inFiles || outside(value, place)
                ? reference(value, place, owner, name)
                : new LinkedHashMap<>(Map.of("file", file(named(name, value, place, owner, name))));
    }

    /** The file with a password, by its name. */
    static String file(String name) {
        return DIRECTORY + name.toLowerCase(Locale.ROOT) + ".conf";
    }

    private static boolean outside(String value, @Nullable Place place) {
        return value.matches("\\$[A-Za-z_]\\w*") || (place != null && place.outside());
    }

    private String named(@Nullable String setting, String value, @Nullable Place place, String owner, String name) {
        String own = value.matches("\\$[A-Za-z_]\\w*") ? value.substring(1) : place == null ? null : place.variable();
        String wish = own == null ? variable(owner, name) : own.replaceAll("\\W", "_");
        String free = wish;
        for (int i = 2; taken(free, setting, value); i++) {
            free = wish + "_" + i;
        }
        all.putIfAbsent(free, new Secret(setting, value, place == null ? "" : place.toString(), outside(value, place)));
        return free;
    }

    private boolean taken(String name, @Nullable String setting, String value) {
        Secret known = all.get(name);
        return known != null && !(known.value().equals(value) && Objects.equals(known.setting(), setting));
    }

    /** The names of the variables in these settings that no environment has. */
    Set<String> defined(Object settings) {
        var names = new TreeSet<String>();
        if (settings instanceof Map<?, ?> map) {
            if (map.size() == 1 && map.get("env") instanceof String name) {
                Secret secret = all.get(name);
                if (inFiles && secret != null && !secret.outside()) {
                    names.add(name);
                }
            }
            map.values().forEach(v -> names.addAll(defined(v)));
        } else if (settings instanceof Iterable<?> list) {
            list.forEach(v -> names.addAll(defined(v)));
        }
        return names;
    }

    /** The usual name of a variable for a secret. */
    static String variable(String owner, @Nullable String name) {
        String text = (owner + "_" + name).toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_");
        return text.matches("[0-9_].*") ? "NATS_" + text.replaceFirst("^_+", "") : text;
    }
}
