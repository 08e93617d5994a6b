package io.stretchc.cluster.status;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the compiled configurations and those that the servers run.
 *
 * @param digests the digests of the compiled configurations, by path below the cluster's directory; without those that
 *     could not be computed
 * @param differences for each server that was compared, the settings that differ from its compiled configuration
 * @param coversAllSettings whether all settings were compared, or only those that servers report
 */
public record ConfigComparison(
        SortedMap<String, String> digests, Map<ServerName, List<String>> differences, boolean coversAllSettings) {
    public static final ConfigComparison UNKNOWN =
            new ConfigComparison(new TreeMap<>(), Map.of(), /* coversAllSettings= */ false);
    private static final int SHORT_DIGEST_LENGTH = "sha256:".length() + 12;

    /**
     * Returns the digest of a server's compiled configuration, or null. A site that was rebuilt under new names runs
     * the configurations of its replacements.
     */
    @Nullable
    String compiledDigest(ServerModel server) {
        String own = digests.get(server.configPath());
        return own == null ? digests.get(Role.REPLACEMENT.directory() + "/" + server.name() + ".conf") : own;
    }

    /**
     * Describes how a server's running configuration differs from the compiled one; empty if no difference is known.
     */
    public Optional<String> describeDifference(ServerModel model, ServerState server) {
        String runningDigest = server.live().configDigest();
        String expectedDigest = compiledDigest(model);
        List<String> differingSettings = differences.get(server.name());
        if (runningDigest != null && runningDigest.equals(expectedDigest)) {
            return Optional.empty();
        }
        if (differingSettings != null && !differingSettings.isEmpty()) {
            return Optional.of(Messages.format(
                    "These settings differ from the compiled configuration `%s`: %s.",
                    model.configPath(), differingSettings));
        }
        if (runningDigest == null || expectedDigest == null || (coversAllSettings && differingSettings != null)) {
            return Optional.empty();
        }
        String hint = differingSettings == null
                ? ""
                : " The settings that the server reports match. To compare all settings, run"
                        + " `stretchc verify --config FILE`.";
        return Optional.of(Messages.format(
                "The running configuration has digest %s, but the compiled one has %s (`%s`).%s",
                abbreviate(runningDigest), abbreviate(expectedDigest), model.configPath(), hint));
    }

    /** Returns whether the tags are the only setting of a server that is known to differ. */
    boolean differsOnlyInTags(ServerName server) {
        return List.of("server_tags").equals(differences.get(server));
    }

    private static String abbreviate(String digest) {
        return Messages.sanitize(digest.substring(0, Math.min(digest.length(), SHORT_DIGEST_LENGTH)));
    }
}
