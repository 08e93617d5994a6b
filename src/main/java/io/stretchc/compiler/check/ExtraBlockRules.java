package io.stretchc.compiler.check;

import io.stretchc.compiler.check.ExtraConflictRules.Conflict;
import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ValueType;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Finds the settings in a block of {@code extra} that need or exclude one another (2.9 to 2.15). */
final class ExtraBlockRules {
    private static final Pattern INSECURE_CIPHER_SUITE = Pattern.compile("TLS_RSA_.*|.*(RC4|3DES|CBC_SHA256).*");
    private static final Pattern RESERVED_HEADER =
            Pattern.compile("(?i)host|content-length|connection|upgrade|nats-no-masking|sec-websocket-.*");
    private static final Pattern AUTOMATIC_MODE = Pattern.compile("(?i)(s2_)?auto");
    private static final Pattern DEFAULT_MODE = Pattern.compile("(?i)on|enabled|true");
    private static final int MAX_RTT_THRESHOLDS = 4;

    private final Setting.Block settings;
    private final String prefix;
    private final ServerVersion version;
    private final List<Conflict> conflicts;

    private ExtraBlockRules(Setting.Block settings, String prefix, ServerVersion version, List<Conflict> conflicts) {
        this.settings = settings;
        this.prefix = prefix;
        this.version = version;
        this.conflicts = conflicts;
    }

    /** Checks a block, given by its name in {@link KnownSettings}, and the blocks in it. */
    static List<Conflict> findConflicts(String block, Setting.Block extra, ServerVersion version) {
        var conflicts = new ArrayList<Conflict>();
        new ExtraBlockRules(KnownSettings.withCanonicalNames(block, extra), "", version, conflicts).checkTree(block);
        return conflicts;
    }

    private void checkTree(String block) {
        if (settings.get("include") == null) {
            checkBlock(block);
        }
        for (Setting.Entry entry : settings.entries()) {
            if (KnownSettings.has(block, entry.name(), version)) {
                KnownSettings.typeOf(block, entry.name())
                        .ifPresent(type -> checkValue(type, entry.value(), prefix + entry.name()));
            }
        }
    }

    private void checkValue(ValueType type, Setting value, String name) {
        ValueType matched = type.match(value, version).orElse(null);
        if (matched instanceof ValueType.ListOf list) {
            value.asList().forEach(item -> checkValue(list.items(), item, name));
        } else if (matched instanceof ValueType.MapOf map && value instanceof Setting.Block block) {
            block.entries().forEach(entry -> checkValue(map.values(), entry.value(), name + "." + entry.name()));
        } else if (matched instanceof ValueType.Block known && value instanceof Setting.Block block) {
            new ExtraBlockRules(block, name + ".", version, conflicts).checkTree(known.name());
        }
    }

    private void checkBlock(String block) {
        switch (block) {
            case "auth_callout" -> require("issuer", "auth_users");
            case "certificate" -> require("cert_file", "key_file");
            case "destination" -> require("weight");
            case "imported" -> require("account", "subject");
            case "latency" -> require("subject");
            case "export" -> exclude("stream", "service", "response_type", "response_threshold", "latency");
            case "import" -> exclude("service", "stream", "allow_trace");
            case "leaf_authorization" -> exclude("users", "user", "nkey");
            case "proxy" -> checkProxy();
            case "remote" -> exclude("nkey", "credentials");
            case "user" -> checkUser();
            case "tls" -> checkTls();
            case "compression" -> checkThresholds();
            case "cluster" -> checkRoutePermissions();
            case "websocket" -> checkHeaders();
            default -> {}
        }
    }

    private void checkUser() {
        // The users of the topology have their names outside `extra`.
        if (!prefix.isEmpty() && !has("nkey")) {
            require("user");
        }
        exclude("nkey", "user", "password");
    }

    /** The versions that support TLS to a proxy also reject its settings without a URL. Earlier ones ignore them. */
    private void checkProxy() {
        if (has("url")) {
            requireTogether("username", "password");
        }
        boolean hasTimeout = has("timeout") && !new Setting.Literal("0").equals(settings.get("timeout"));
        if (KnownSettings.has("proxy", "tls", version)
                && (hasTimeout || Stream.of("username", "password", "tls").anyMatch(this::has))) {
            require("url");
        }
    }

    private void checkTls() {
        requireTogether("cert_file", "key_file");
        exclude("certs", "cert_file");
        if (prefix.equals("mqtt.tls.") && has("verify_cert_and_check_known_urls")) {
            report("verify_cert_and_check_known_urls", "applies only to routes and gateways", "Remove it");
        }
        String override = "allow_insecure_cipher_suites";
        if (KnownSettings.has("tls", override, version) && !has(override)) {
            settings.texts("cipher_suites").stream()
                    .filter(INSECURE_CIPHER_SUITE.asMatchPredicate())
                    .forEach(suite -> report(
                            "cipher_suites",
                            "has the insecure suite " + Messages.quote(suite),
                            "Remove it, or set `" + override + ": true`"));
        }
    }

    /** A threshold of zero skips a level of compression. Only for leaf nodes, the default mode is the automatic one. */
    private void checkThresholds() {
        String mode = settings.text("mode").orElse("");
        boolean isAutomatic = AUTOMATIC_MODE.matcher(mode).matches()
                || (prefix.startsWith("leafnodes.")
                        && DEFAULT_MODE.matcher(mode).matches());
        List<BigDecimal> thresholds = settings.texts("rtt_thresholds").stream()
                .flatMap(text -> Age.parseServerSyntax(text).stream())
                .map(Age::nanoseconds)
                .toList();
        if (!isAutomatic
                || thresholds.isEmpty()
                || thresholds.size() < settings.list("rtt_thresholds").size()) {
            return;
        }
        List<BigDecimal> used =
                thresholds.stream().filter(nanos -> nanos.signum() > 0).toList();
        if (used.isEmpty()
                || !used.equals(used.stream().sorted().toList())
                || thresholds.stream().skip(MAX_RTT_THRESHOLDS).anyMatch(used::contains)) {
            report("rtt_thresholds", "is invalid", "List one to four durations in ascending order");
        }
    }

    private void checkRoutePermissions() {
        Setting responses = settings.block("permissions").get("allow_responses");
        if (responses instanceof Setting.Block || Setting.Literal.TRUE.equals(responses)) {
            report("permissions.allow_responses", "does not apply to routes", "Remove it");
        }
    }

    private void checkHeaders() {
        settings.block("headers").entries().stream()
                .map(header -> header.name().toLowerCase(Locale.ROOT))
                .filter(RESERVED_HEADER.asMatchPredicate())
                .forEach(header -> report("headers." + header, "is reserved for the WebSocket protocol", "Remove it"));
    }

    private void require(String... names) {
        Stream.of(names).filter(name -> !has(name)).forEach(name -> report(name, "is missing", "Add it"));
    }

    private void requireTogether(String... names) {
        if (Stream.of(names).anyMatch(this::has)) {
            require(names);
        }
    }

    private void exclude(String name, String... others) {
        Stream.of(others)
                .filter(other -> has(name) && has(other))
                .forEach(other ->
                        report(name, "cannot be combined with " + Messages.quote(other), "Remove one of the two"));
    }

    /** To nats-server, an empty string, an empty list and {@code false} are the same as no setting. */
    private boolean has(String name) {
        Setting value = settings.get(name);
        return value != null
                && !value.asList().isEmpty()
                && !value.equals(new Setting.Text(""))
                && !value.equals(new Setting.Literal("false"));
    }

    private void report(String name, String cause, String remedy) {
        conflicts.add(new Conflict(prefix + name, cause, remedy));
    }
}
