package io.stretchc.importer;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.UrlCredentials;
import io.stretchc.language.topology.AccountName;
import io.stretchc.platform.template.PackagedText;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Reduces a configuration to the settings that servers report (2.9 to 2.15), so that a file can be compared with a
 * report.
 */
public final class ComparableSettings {
    private static final String CLIENT_ADVERTISE = "client_advertise";

    /** The names of the reported settings, by block. */
    private static final Map<String, Map<String, String>> REPORTED_BY_BLOCK =
            ConfNormalizer.parseSynonyms(PackagedText.readTable("release/reported.txt"));

    private ComparableSettings() {}

    /**
     * Returns the part of a configuration that can be compared with another. One of the two is a server's report, and
     * both are normalized by {@link ConfNormalizer}.
     */
    public static ConfBlock of(ConfBlock configuration, ConfBlock other) {
        ConfBlock result = reduceBlock(configuration, other, "top");
        reduceClientAddress(result, configuration, other);
        reduceMonitoringAddress(result, configuration, other, "http");
        reduceMonitoringAddress(result, configuration, other, "https");
        return result;
    }

    /**
     * Keeps the client address only if it differs. A server reports just one: the advertised address if it has one, or
     * else the one on which it listens.
     */
    private static void reduceClientAddress(ConfBlock result, ConfBlock configuration, ConfBlock other) {
        Object advertised = configuration.get(CLIENT_ADVERTISE);
        if (advertised == null && !other.containsKey(CLIENT_ADVERTISE)) {
            return;
        }
        result.remove("listen");
        Object theirs = other.getOrDefault(CLIENT_ADVERTISE, other.getOrDefault("listen", ""));
        boolean areBothKnown = !(advertised instanceof UnresolvedVariable) && !(theirs instanceof UnresolvedVariable);
        if (advertised != null && areBothKnown && !advertised.equals(theirs)) {
            result.put(CLIENT_ADVERTISE, advertised, configuration.location(CLIENT_ADVERTISE));
        }
    }

    /**
     * Keeps the monitoring address only if it differs. A server always reports the host, whereas a configuration may
     * omit it, and then means the host of the client listener.
     */
    private static void reduceMonitoringAddress(
            ConfBlock result, ConfBlock configuration, ConfBlock other, String scheme) {
        String port = scheme + "_port";
        String own = monitoringAddress(configuration, scheme);
        String theirs = monitoringAddress(other, scheme);
        if (own == null || theirs == null) {
            return;
        }
        ConfBlock.Location location = configuration.location(configuration.containsKey(scheme) ? scheme : port);
        result.remove(scheme);
        result.remove(port);
        if (own.equals(theirs) || own.contains("$") || theirs.contains("$")) {
            return;
        }
        int colon = own.lastIndexOf(':') + 1;
        if (theirs.startsWith(own.substring(0, colon))) {
            result.put(port, Long.valueOf(own.substring(colon)), location);
        } else {
            result.put(scheme, own, location);
        }
    }

    private static @Nullable String monitoringAddress(ConfBlock configuration, String scheme) {
        Object port = configuration.get(scheme + "_port");
        String listen = String.valueOf(configuration.get("listen"));
        return port == null
                ? Objects.toString(configuration.get(scheme), null)
                : listen.substring(0, listen.lastIndexOf(':') + 1) + port;
    }

    private static ConfBlock reduceBlock(ConfBlock configuration, ConfBlock other, String blockName) {
        Map<String, String> names = REPORTED_BY_BLOCK.getOrDefault(blockName, Map.of());
        var reduced = new ConfBlock();
        configuration.forEach((name, value) -> {
            if (REPORTED_BY_BLOCK.containsKey(name) && value instanceof ConfBlock block) {
                reduced.put(name, reduceBlock(block, other.block(name), name), configuration.location(name));
            } else if (names.containsKey(name) && isComparable(name, value, configuration, other)) {
                reduced.put(name, reduceValue(name, value), configuration.location(name));
            }
        });
        return reduced;
    }

    /**
     * Returns whether a server reports this value as written. It rewrites relative paths, fills in unset limits, and
     * may not have been asked for its accounts. Only versions that report {@code sync_interval} (2.10 and later) report
     * the unique tag.
     */
    private static boolean isComparable(String name, Object value, ConfBlock configuration, ConfBlock other) {
        return switch (name) {
            case "store_dir" ->
                value.toString().startsWith("/")
                        && other.getOrDefault(name, "/").toString().startsWith("/");
            case "max_memory_store", "max_file_store", "accounts" -> other.containsKey(name);
            // In operator mode, an included file or the JWT of the operator can name it.
            case "system_account" -> other.containsKey(name) || !configuration.containsKey("operator");
            case "unique_tag" -> configuration.containsKey("sync_interval") || other.containsKey("sync_interval");
            default -> true;
        };
    }

    /**
     * Removes what a report lacks: credentials in URLs, and everything of an account but its name. Built-in accounts
     * are dropped.
     */
    private static Object reduceValue(String name, Object value) {
        if (value instanceof ConfBlock accounts) {
            var names = new ConfBlock();
            accounts.keySet().stream()
                    .filter(n -> !AccountName.isBuiltIn(n))
                    .forEach(n -> names.put(n, new ConfBlock(), null));
            return names;
        }
        if (value instanceof List<?> list) {
            return list.stream().map(item -> reduceListItem(name, item)).toList();
        }
        return value;
    }

    private static Object reduceListItem(String listName, Object item) {
        if (item instanceof ConfBlock block) {
            return reduceBlock(block, new ConfBlock(), listName);
        }
        return item instanceof String url ? UrlCredentials.removeFrom(url) : item;
    }
}
