package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Collects the secrets of the imported configurations, and gives each a name by which the topology refers to it.
 *
 * <p>A running server cannot be given a new environment variable. So only secrets that it already reads from its
 * environment stay there. All others move to files that its configuration includes, for which a reload is enough.
 */
final class SecretRegistry {
    /** The directory of the files with secrets, beside {@code accounts.conf}. */
    static final String DIRECTORY = "secrets/";

    /** Where the servers will read the secrets that are now written in their configurations. */
    enum Storage {
        FILES,
        /** For Kubernetes, and for servers whose configuration files are not available. */
        ENVIRONMENT
    }

    private final Storage storage;
    private final SortedMap<String, Secret> secretsByName = new TreeMap<>();

    SecretRegistry(Storage storage) {
        this.storage = storage;
    }

    boolean usesFiles() {
        return storage == Storage.FILES;
    }

    SortedMap<String, Secret> secretsByName() {
        return secretsByName;
    }

    /**
     * Registers the value of a setting, and returns a reference to it as a variable.
     *
     * @param owner whose secret it is, such as a user; the first part of a new variable's name
     */
    YamlMap registerVariable(ConfBlock block, String setting, String owner) {
        return registerVariable(Objects.requireNonNull(block.get(setting)), block.location(setting), owner, setting);
    }

    YamlMap registerVariable(Object value, @Nullable Location location, String owner, String setting) {
        return new YamlMap()
                .add("env", register(preferredName(value, location, owner, setting), null, value, location));
    }

    /** Registers a user's password or token, and returns a reference to it: as a file of its own where possible. */
    YamlMap registerPassword(ConfBlock block, String setting, String owner) {
        Location location = block.location(setting);
        Object value = Objects.requireNonNull(block.get(setting));
        if (!usesFiles() || isFromEnvironment(value, location)) {
            return registerVariable(value, location, owner, setting);
        }
        String name = register(preferredName(value, location, owner, setting), setting, value, location);
        return new YamlMap().add("file", passwordFile(name));
    }

    static String passwordFile(String secretName) {
        return DIRECTORY + secretName.toLowerCase(Locale.ROOT) + ".conf";
    }

    /** Returns the name for a new variable, such as {@code ALICE_PASSWORD}. */
    static String variableName(String owner, String setting) {
        String name = (owner + "_" + setting).toUpperCase(Locale.ROOT).replaceAll("[^A-Z0-9]+", "_");
        return name.matches("[0-9_].*") ? "NATS_" + name.replaceFirst("^_+", "") : name;
    }

    /** Returns the variables in a tree of settings that an included file must define. */
    Set<String> findVariablesToInclude(Object tree) {
        var names = new TreeSet<String>();
        if (tree instanceof Map<?, ?> map) {
            if (map.size() == 1 && map.get("env") instanceof String name) {
                Secret secret = secretsByName.get(name);
                if (usesFiles() && secret != null && !secret.isFromEnvironment()) {
                    names.add(name);
                }
            }
            map.values().forEach(value -> names.addAll(findVariablesToInclude(value)));
        } else if (tree instanceof Iterable<?> list) {
            list.forEach(item -> names.addAll(findVariablesToInclude(item)));
        }
        return names;
    }

    /** A variable that the configuration already refers to keeps its name. */
    private static String preferredName(Object value, @Nullable Location location, String owner, String setting) {
        if (value instanceof UnresolvedVariable unresolved) {
            return unresolved.variable();
        }
        String variable = location == null ? null : location.variable();
        return variable == null ? variableName(owner, setting) : variable.replaceAll("\\W", "_");
    }

    /** Returns the name of the secret, which has a numeric suffix if another secret has the preferred one. */
    private String register(
            String preferredName, @Nullable String fileSetting, Object value, @Nullable Location location) {
        var secret = new Secret(
                fileSetting, value.toString(), Objects.toString(location, ""), isFromEnvironment(value, location));
        String name = preferredName;
        for (int suffix = 2; isTakenByAnother(name, secret); suffix++) {
            name = preferredName + "_" + suffix;
        }
        secretsByName.putIfAbsent(name, secret);
        return name;
    }

    /** A variable that the servers already have stays one variable, even if its value differs between them. */
    private boolean isTakenByAnother(String name, Secret secret) {
        Secret existing = secretsByName.get(name);
        if (existing == null || (existing.isFromEnvironment() && secret.isFromEnvironment())) {
            return false;
        }
        return !existing.value().equals(secret.value())
                || !Objects.equals(existing.setting(), secret.setting())
                || existing.isFromEnvironment() != secret.isFromEnvironment();
    }

    private static boolean isFromEnvironment(Object value, @Nullable Location location) {
        return value instanceof UnresolvedVariable || (location != null && location.fromEnvironment());
    }
}
