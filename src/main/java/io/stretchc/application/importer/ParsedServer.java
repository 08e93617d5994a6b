package io.stretchc.application.importer;

import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.compiler.conf.ConfReader;
import io.stretchc.compiler.conf.ConflictingSettings;
import io.stretchc.compiler.conf.UnreadableVariable;
import io.stretchc.importer.ServerConf;
import io.stretchc.importer.deployment.UnverifiedPart;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A configuration, with what its reader could not determine.
 *
 * @param unsetVariables the variables without a value, each with its first use; not that of the server's name
 */
record ParsedServer(ServerConf conf, List<UnverifiedPart> unverified, Map<String, Location> unsetVariables) {
    /** Matches what envsubst, Flux, Jinja and Go templates replace, but no function of a mapping or permission. */
    private static final Pattern PLACEHOLDER =
            Pattern.compile("\\$\\{[A-Za-z_]\\w*+(:?[-=][^{}]*+)?}|\\{\\{-? *+[A-Za-z_.][\\w.]*+ *+(\\|[^{}]*+|-)?}}");

    static ParsedServer of(ServerConf conf, ConfReader reader, List<ConflictingSettings.Conflict> conflicts) {
        var unverified = new ArrayList<UnverifiedPart>();
        reader.missingIncludes()
                .forEach((file, location) -> unverified.add(new UnverifiedPart(
                        location.toString(),
                        Messages.format("the included file `%s` was not found, so its settings are unknown", file),
                        "Copy it from the server, and run this command again.")));
        for (ConflictingSettings.Conflict conflict : conflicts) {
            unverified.add(new UnverifiedPart(
                    Objects.toString(conflict.location(), conf.file()),
                    Messages.format(
                            "`%s` and `%s` contradict each other, and nats-server picks either at each start",
                            conflict.first(), conflict.second()),
                    "Remove one of them."));
        }
        var unset = new TreeMap<>(reader.unresolvedVariables());
        if (conf.settings().get("server_name") instanceof UnresolvedVariable name) {
            unset.remove(name.variable());
            unverified.add(new UnverifiedPart(
                    Objects.toString(conf.settings().location("server_name"), conf.file()),
                    Messages.format(
                            "`server_name` is `%s`, whose value is unknown, so the name is a guess", name.toString()),
                    "Under another name, a server is another JetStream peer. Check the names in the topology, or pass the"
                            + " Compose file, manifests or systemd units that set the variable."));
        }
        if (!conf.settings().containsKey("server_name") && conf.isKnownByName()) {
            unverified.add(
                    new UnverifiedPart(
                            conf.file(),
                            "there is no `server_name`, so the name is a guess, although JetStream peers and hubs identify a server by its name",
                            "Set `server_name`, or pass the Compose file, manifests or systemd units that give the option `--name`."));
        }
        unverified.addAll(findPlaceholders(conf));
        for (UnreadableVariable variable : reader.unreadableVariables()) {
            unset.remove(variable.name());
            unverified.add(new UnverifiedPart(variable.firstUse().toString(), variable.problem(), variable.fix()));
        }
        return new ParsedServer(conf, unverified, unset);
    }

    ParsedServer with(UnverifiedPart part) {
        return new ParsedServer(
                conf, Stream.concat(unverified.stream(), Stream.of(part)).toList(), unsetVariables);
    }

    /** The value may be a secret, so only its setting is named. */
    private static List<UnverifiedPart> findPlaceholders(ServerConf conf) {
        var parts = new ArrayList<UnverifiedPart>();
        conf.settings().visit((parent, name, value) -> {
            if (value instanceof String text && PLACEHOLDER.matcher(text).find()) {
                parts.add(new UnverifiedPart(
                        Objects.toString(parent.location(name), conf.file()),
                        Messages.format(
                                "`%s` seems to contain a placeholder, which nats-server does not replace, and the topology takes literally",
                                name),
                        "If a tool fills it in, import the result. To read a variable, write `$NAME` without quotes."));
            }
        });
        return parts;
    }
}
