package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the compiled configurations and about those that servers run.
 *
 * @param digests digests of the compiled configurations, by their file below the cluster's directory; digests that
 * could not be computed are missing
 * @param differences the settings in which each server differs from its compiled configuration; servers that were not compared
 * are missing
 * @param whole whether all settings were compared; false if only those that servers report were
 */
public record Configurations(
        SortedMap<String, String> digests, Map<ServerName, List<String>> differences, boolean whole) {
    /** Nothing is known. */
    public static final Configurations UNKNOWN = new Configurations(new TreeMap<>(), Map.of(), false);

    /**
     * The digest of the compiled configuration, or null. A site that came back under new names runs the configurations
     * of its replacements.
     */
    @Nullable
    String digest(ServerModel server) {
        String own = digests.get(server.file());
        return own == null ? digests.get(Role.REPLACEMENT.directory() + "/" + server.name() + ".conf") : own;
    }

    /** Says in what the configuration that a server runs differs from its compiled one; empty if in nothing that is known. */
    public Optional<String> unlike(ServerModel model, ServerState server) {
        String runs = server.now().configDigest();
        String compiled = digest(model);
        List<String> names = differences.get(server.name());
        if (runs != null && runs.equals(compiled)) {
            return Optional.empty();
        }
        if (names != null && !names.isEmpty()) {
            return Optional.of(Messages.text("""
                    These settings differ from the compiled configuration `%s`: %s.""", model.file(), names));
        }
        if (runs == null || compiled == null || (whole && names != null)) {
            return Optional.empty();
        }
        return Optional.of(Messages.text(
                "The server runs the configuration %s, but the compiled one is %s (`%s`).%s",
                shortened(runs),
                shortened(compiled),
                model.file(),
                names == null
                        ? ""
                        : " The settings that the server reports are the same; `verify --config FILE` names the settings"
                                + " that differ."));
    }

    private static String shortened(String digest) {
        return Messages.plain(digest.length() > 19 ? digest.substring(0, 19) : digest);
    }
}
