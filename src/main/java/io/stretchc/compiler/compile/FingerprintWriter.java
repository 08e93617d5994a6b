package io.stretchc.compiler.compile;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.compiler.conf.ConfException;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.conf.Fingerprints.Part;
import io.stretchc.compiler.resolve.HiddenStream;
import io.stretchc.platform.hash.Sha256;
import io.stretchc.platform.json.JsonResult;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * Adds {@link Fingerprints} to compiled files. They are hashes of what the settings mean, with the names of variables and
 * included files in place of their values, so neither a secret nor a new spelling changes them.
 */
public final class FingerprintWriter {
    /** Every version reports these exactly. Without them, a different fingerprint always means a further change. */
    private static final List<String> REPORTED = List.of(
            "server_tags",
            "max_connections",
            "max_subscriptions",
            "max_control_line",
            "max_payload",
            "ping_interval",
            "ping_max",
            "write_deadline");

    /** The settings of an account, and of the global one, that every version applies to its clients in a reload. */
    private static final List<String> RELOADED = List.of("users", "default_permissions", "jetstream");

    private static final String MAPPINGS = "mappings";
    private static final String ROUTES_START = "\n  routes: [\n";
    private static final String ROUTES_END = "  ]\n";

    private FingerprintWriter() {}

    /**
     * Returns the configuration of a server with its fingerprint.
     *
     * @param inlineAccounts the accounts that it contains, which have their own fingerprints; empty if it includes them
     */
    static String addToServer(String text, String inlineAccounts) {
        String own = withoutRoutes(inlineAccounts.isEmpty() ? text : text.replace(inlineAccounts, ""));
        return insert(text, own, settings -> List.of(Part.SERVER.tagOf(hash(withoutReported(settings)))));
    }

    static String addToAccounts(String text) {
        return insert(
                text, text, settings -> List.of(Part.ACCOUNTS.tagOf(hash(settings)), startupTag(settings, List.of())));
    }

    /**
     * Returns the tag of {@link Part#STARTUP} that servers have if they only lack some accounts, which need no new
     * variables, and the mappings that hide streams.
     */
    public static String startupTagWithout(String accounts, Collection<String> missing) {
        return startupTag(withoutHiding(ConfNormalizer.normalize(SettingChanges.read(accounts, ""))), missing);
    }

    private static String startupTag(ConfBlock settings, Collection<String> omittedAccounts) {
        ConfBlock unreloaded = withoutReloaded(settings);
        unreloaded.block("accounts").keySet().removeAll(omittedAccounts);
        return Part.STARTUP.tagOf(hash(List.of(unreloaded, SettingChanges.environmentVariables(settings))));
    }

    /** Inserts the line below the header comment. A text that no server can load gets none. */
    private static String insert(String text, String hashed, Function<ConfBlock, List<String>> tags) {
        ConfBlock settings;
        try {
            settings = ConfReader.forCompiled("", variable -> null).read("", hashed);
        } catch (ConfException e) {
            return text;
        }
        int position = 0;
        while (text.startsWith("#", position) && text.indexOf('\n', position) >= 0) {
            position = text.indexOf('\n', position) + 1;
        }
        String line = new Fingerprints(tags.apply(ConfNormalizer.normalize(settings))).toLine();
        return text.substring(0, position) + line + text.substring(position);
    }

    /** Servers report their routes. Parsing those of every server would take quadratic time. */
    private static String withoutRoutes(String text) {
        int start = text.indexOf(ROUTES_START);
        int end = start < 0 ? -1 : text.indexOf(ROUTES_END, start);
        return end < 0 ? text : text.substring(0, start + 1) + text.substring(end + ROUTES_END.length());
    }

    private static ConfBlock withoutReported(ConfBlock settings) {
        REPORTED.forEach(settings::remove);
        // A server reports a default as if it were configured, so only the presence of a limit is not reported.
        for (String limit : List.of("max_memory_store", "max_file_store")) {
            if (settings.block("jetstream").get(limit) instanceof Long bytes && ConfNormalizer.isRoundSize(bytes)) {
                settings.block("jetstream").put(limit, true);
            }
        }
        return settings;
    }

    private static ConfBlock withoutReloaded(ConfBlock settings) {
        var accounts = new ConfBlock();
        settings.block("accounts").forEach((name, account) -> {
            if (account instanceof ConfBlock block
                    && !unreloadedOf(withoutHiding(block)).isEmpty()) {
                accounts.put(name, unreloadedOf(withoutHiding(block)));
            }
        });
        return settings.with("accounts", accounts).with("authorization", unreloadedOf(settings.block("authorization")));
    }

    /** A reload adds and removes the mappings of a {@link HiddenStream}, but not the last ones of the global account. */
    private static ConfBlock withoutHiding(ConfBlock account) {
        var mappings = new ConfBlock();
        mappings.putAll(account.block(MAPPINGS));
        if (!mappings.entrySet().removeIf(mapping -> HiddenStream.isHiding(mapping.getKey(), mapping.getValue()))) {
            return account;
        }
        ConfBlock rest = account.with(MAPPINGS, mappings);
        rest.remove(MAPPINGS, new ConfBlock());
        return rest;
    }

    private static ConfBlock unreloadedOf(ConfBlock account) {
        var rest = new ConfBlock();
        rest.putAll(account);
        RELOADED.forEach(rest::remove);
        return rest;
    }

    private static String hash(Object value) {
        return Sha256.hex(JsonResult.line(toPlainValue(value)));
    }

    private static Object toPlainValue(Object value) {
        if (value instanceof ConfBlock block) {
            var plain = new TreeMap<String, Object>();
            block.forEach((name, inner) -> plain.put(name, toPlainValue(inner)));
            return plain;
        }
        if (value instanceof Collection<?> items) {
            return items.stream().map(FingerprintWriter::toPlainValue).toList();
        }
        return value instanceof ConfBlock.UnresolvedVariable variable ? Map.of("$", variable.variable()) : value;
    }
}
