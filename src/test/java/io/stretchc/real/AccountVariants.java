package io.stretchc.real;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The declarations of accounts between which {@link AccountReloadIT} reloads. Each list has variants that clients can
 * tell apart. The users and subjects are those of {@link TrafficProbe}, and {@code #} is the number of an experiment.
 */
final class AccountVariants {
    static final String PASSWORD = "password: { env: PROBE_PASSWORD }";
    static final String SYSTEM = "  - { name: SYS, system: true, users: [{ user: sys, " + PASSWORD + " }] }\n";
    static final String NAMED = "A#";
    static final String GLOBAL = "$G";

    private static final String EXPORTS = "exports: [{ service: t.a }, { stream: t.b }]";
    private static final String SERVICE_IMPORT = "imports: [{ service: t.a, account: B#, to: x }]";
    private static final String STREAM_IMPORT = "imports: [{ stream: t.b, account: B# }]";
    private static final String MAPPING = "mappings: [{ subject: x, to: t.a }]";

    private AccountVariants() {}

    static String unrestricted() {
        return own(NAMED, "");
    }

    /** Accounts that come and go: importers, exporters, and those that share nothing. */
    static List<List<String>> accounts() {
        var all = new ArrayList<List<String>>();
        for (String settings : List.of("", SERVICE_IMPORT, STREAM_IMPORT, MAPPING)) {
            all.add(List.of(other(EXPORTS), other(EXPORTS) + own(NAMED, settings)));
        }
        for (String imports : List.of(SERVICE_IMPORT, STREAM_IMPORT)) {
            all.add(List.of(own(NAMED, ""), other(EXPORTS) + own(NAMED, imports)));
        }
        all.add(List.of("", other(EXPORTS) + own(NAMED, STREAM_IMPORT)));
        all.add(List.of("  - { name: B# }\n", other("")));
        return all;
    }

    static List<List<String>> jetStream() {
        var all = new ArrayList<List<String>>();
        Function<String, String> account = settings -> own(NAMED, "jetstream: { " + settings + " }");
        all.add(variants(account, "enabled: false", "enabled: true", "max_streams: 1"));
        for (String limit : List.of("max_memory", "max_file", "max_streams", "max_consumers")) {
            String kept = limit.equals("max_streams") ? "max_consumers: 9" : "max_streams: 9";
            all.add(variants(account, kept, kept + ", " + limit + ": 2048", kept + ", " + limit + ": 4096"));
        }
        return all;
    }

    /** An export has no effect of its own, and an import is invalid without it, so the two also change together. */
    static List<List<String>> importsAndExports() {
        var all = new ArrayList<List<String>>();
        for (String type : List.of("service", "stream")) {
            String first = "{ " + type + ": t.a, account: B# }";
            String second = "{ " + type + ": t.b, account: B# }";
            String renamed = "{ " + type + ": t.a, account: B#, to: " + (type.equals("service") ? "x" : "t.c") + " }";
            all.add(variants(
                    imports -> other("exports: [{ " + type + ": t.* }]") + own(NAMED, "imports: [" + imports + "]"),
                    "",
                    first,
                    renamed,
                    first + ", " + second));
            all.add(List.of(
                    other("") + own(NAMED, ""),
                    other("exports: [{ " + type + ": t.a }]") + own(NAMED, "imports: [" + first + "]"),
                    other("exports: [{ " + type + ": t.b, accounts: [A#] }]")
                            + own(NAMED, "imports: [" + second + "]")));
            all.add(variants(
                    imports -> own(NAMED, "exports: [{ " + type + ": t.* }]")
                            + other("imports: [" + imports.replace("B#", NAMED) + "]"),
                    "",
                    first,
                    renamed));
        }
        return all;
    }

    /** The system account as an exporter and as an importer. Servers add exports of their own to it. */
    static List<List<String>> systemAccount() {
        return List.of(
                variants(
                        imports -> other("system: true, " + EXPORTS) + own(NAMED, imports),
                        "",
                        SERVICE_IMPORT,
                        STREAM_IMPORT),
                variants(
                        imports -> other(EXPORTS) + own(NAMED, "system: true, " + imports),
                        "",
                        SERVICE_IMPORT,
                        STREAM_IMPORT));
    }

    static List<List<String>> mappings(String account) {
        Function<String, String> declare = mappings -> own(account, "mappings: [" + mappings + "]");
        String first = "{ subject: x, to: t.a }";
        return List.of(
                variants(declare, "", first, "{ subject: x, to: t.b }"),
                variants(declare, first, first + ", { subject: y, to: t.b }"));
    }

    static List<List<String>> users(String account) {
        String declared = own(account, "");
        return List.of(
                List.of(declared, declared.replace("user: near#", "user: renamed#")),
                List.of(declared, declared.replaceFirst("PROBE_PASSWORD", "OTHER_PASSWORD")));
    }

    static List<List<String>> permissions(String account) {
        var all = new ArrayList<>(
                permissions(rules -> own(account, rules.isEmpty() ? "" : "permissions: { " + rules + " }", "")));
        all.addAll(permissions(rules -> own(account, rules.isEmpty() ? "" : "default_permissions: { " + rules + " }")));
        return all;
    }

    /** The permission to reply, which does not apply to leaf nodes. */
    static List<List<String>> responses(String account) {
        String[] rules = {"{ publish: { allow: [sync] } }", "{ publish: { allow: [sync] }, allow_responses: true }"};
        return List.of(
                variants(rule -> own(account, "permissions: " + rule, ""), rules),
                variants(rule -> own(account, "default_permissions: " + rule), rules));
    }

    private static List<List<String>> permissions(Function<String, String> declare) {
        var all = new ArrayList<List<String>>();
        for (String action : List.of("publish", "subscribe")) {
            String kept = (action.equals("publish") ? "subscribe" : "publish") + ": { deny: [unused] }, ";
            Function<String, String> rules = lists -> declare.apply(action + ": { " + lists + " }");
            for (String rule : List.of("deny: [t.a]", "allow: [sync, t.a]")) {
                all.add(variants(declare, "", action + ": { " + rule + " }"));
                all.add(variants(declare, kept, kept + action + ": { " + rule + " }"));
            }
            all.add(variants(
                    list -> rules.apply("deny: [unused], " + list), "", "allow: [sync, t.a]", "allow: [sync, t.b]"));
            all.add(variants(list -> rules.apply("allow: ['>'], " + list), "", "deny: [t.a]", "deny: [t.b]"));
        }

        return all;
    }

    private static List<String> variants(Function<String, String> declare, String... values) {
        return Stream.of(values).map(declare).toList();
    }

    private static String own(String name, String settings) {
        return own(name, "", settings);
    }

    /** The far user has permissions of its own, so that the defaults restrict only the near one. */
    private static String own(String name, String userSettings, String settings) {
        String near = "{ user: near#, %s, %s }".formatted(PASSWORD, userSettings);
        String far = "{ user: far#, %s, permissions: { publish: { allow: ['>'] } } }".formatted(PASSWORD);
        return "  - { name: %s, users: [%s, %s], %s }\n".formatted(name, near, far, settings);
    }

    private static String other(String settings) {
        return "  - { name: B#, users: [{ user: other#, %s }], %s }\n".formatted(PASSWORD, settings);
    }
}
