package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.NameSuggester;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ServerFact;
import io.stretchc.release.ValueType;
import java.util.List;
import java.util.Locale;

/**
 * Checks the names and types of {@code extra} settings, at any depth, against {@link KnownSettings}. With an unknown name,
 * or a value such as the string {@code no} for a boolean, a server does not start.
 */
record ExtraTypeRules(Diagnostics diagnostics, ServerVersion version) {
    /** Checks the settings of a block, given by its name in {@link KnownSettings}. */
    void checkBlock(String block, Setting.Block settings, Path path) {
        for (Setting.Entry entry : settings.entries()) {
            String name = entry.name().toLowerCase(Locale.ROOT);
            Path entryPath = path.child(entry.name());
            if (!entry.hasPlainName() || name.equals("include")) {
                continue; // ExtraSyntaxRules checks these
            }
            if (KnownSettings.has(block, name, version)) {
                KnownSettings.typeOf(block, name).ifPresent(type -> {
                    if (isIgnoredIfInvalid(block, type, entry, settings) && !isValid(type, entry.value())) {
                        diagnostics.add(Code.TP120, entryPath, """
                                `%s` is ignored: its value is invalid.

                                Use %s.""", entry.name(), type.describe(version));
                    } else {
                        checkValue(type, entry.value(), entry.name(), entryPath);
                    }
                });
            } else if (block.equals("server_authorization")
                    && name.equals("proxy_required")
                    && KnownSettings.has("authorization", name, version)) {
                diagnostics.add(Code.TP120, entryPath.key(), """
                        `proxy_required` is ignored: it does not apply to routes and gateways.

                        Remove it.""");
            } else {
                reportUnknown(block, name, entryPath);
            }
        }
    }

    /** Returns whether nats-server skips a value that it cannot use, or the compiler never passes it on. */
    private boolean isIgnoredIfInvalid(String block, ValueType type, Setting.Entry entry, Setting.Block siblings) {
        boolean isText = entry.value() instanceof Setting.Text;
        boolean isEmptyText = entry.value().equals(new Setting.Text(""));
        return switch (KnownSettings.canonicalName(block, entry)) {
            case "consumer_replicas", "ca_certs_match" -> true;
            case "jetstream_cluster_migrate" -> !ServerFact.CLUSTER_MIGRATE_HAS_A_TYPE.isTrueFor(version);
            case "cluster_traffic" -> isEmptyText;
            case "host" -> GeneratedSettings.isGeneratedBlock(block);
            case "port" -> block.equals("cluster") && !(entry.value() instanceof Setting.Literal);
            // The versions that accept any string for the timeout of an authorization accept any value.
            case "timeout" -> block.equals("simple_authorization") || isValid(type, new Setting.Text(""));
            case "compression" -> isEmptyText && !block.equals("websocket");
            case "mode" -> isEmptyText && block.equals("compression");
            case "prefix" -> isText && siblings.get("service") != null;
            default -> false;
        };
    }

    private boolean isValid(ValueType type, Setting value) {
        return value instanceof Setting.Variable
                || type.match(withoutPlaceholders(value), version).isPresent();
    }

    private void checkValue(ValueType type, Setting value, String name, Path path) {
        if (value instanceof Setting.Variable) {
            return; // only the server knows its value
        }
        ValueType matched = type.match(withoutPlaceholders(value), version).orElse(null);
        if (matched == null) {
            diagnostics.add(Code.TP109, path, """
                    nats-server will not start: the value of `%s` is invalid.

                    Use %s.""", name, type.describe(version));
        } else if (matched instanceof ValueType.ListOf list && value instanceof Setting.Sequence sequence) {
            path.forEachItem(sequence.items(), (item, itemPath) -> checkValue(list.items(), item, name, itemPath));
        } else if (matched instanceof ValueType.MapOf map && value instanceof Setting.Block block) {
            block.entries()
                    .forEach(entry -> checkValue(map.values(), entry.value(), entry.name(), path.child(entry.name())));
        } else if (matched instanceof ValueType.Block known && value instanceof Setting.Block block) {
            checkBlock(known.name(), block, path);
        }
    }

    /** Each server replaces the placeholders with names, which are valid in hosts and subjects. */
    private static Setting withoutPlaceholders(Setting value) {
        return value instanceof Setting.Text text
                ? new Setting.Text(ServerModel.expandPlaceholders(text.value(), "server", new SiteName("site")))
                : value;
    }

    private void reportUnknown(String block, String name, Path path) {
        List<String> segments = path.segments();
        String displayName = String.join(".", segments.subList(segments.indexOf("extra") + 1, segments.size()));
        String since = KnownSettings.since(block, name, version)
                .map(v -> "nats-server " + v)
                .orElse("");
        String remedy = since.isEmpty()
                ? NameSuggester.findClosest(name, KnownSettings.names(block, version))
                        .map(near -> "Did you mean " + Messages.quote(near) + "?")
                        .orElse("Remove it.")
                : "Remove it, or upgrade to " + since + ".";
        String availability = since.isEmpty() ? "" : ", which was added in " + since;
        diagnostics.add(Code.TP107, path.key(), """
                nats-server %s will not start: it does not support the setting `%s`%s.

                %s""", version, displayName, availability, remedy);
    }
}
