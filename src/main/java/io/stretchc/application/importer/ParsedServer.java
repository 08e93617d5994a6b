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

/**
 * A configuration, with what its reader could not determine.
 *
 * @param unsetVariables the variables without a value, each with its first use; not that of the server's name
 */
record ParsedServer(ServerConf conf, List<UnverifiedPart> unverified, Map<String, Location> unsetVariables) {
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
        for (UnreadableVariable variable : reader.unreadableVariables()) {
            unset.remove(variable.name());
            unverified.add(new UnverifiedPart(variable.firstUse().toString(), variable.problem(), variable.fix()));
        }
        return new ParsedServer(conf, unverified, unset);
    }
}
