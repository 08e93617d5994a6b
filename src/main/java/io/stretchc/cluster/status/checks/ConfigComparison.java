package io.stretchc.cluster.status.checks;

import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.compiler.conf.Fingerprints;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What is known about the compiled configurations and those that the servers run.
 *
 * @param digests the digests of the compiled configurations, by path below the cluster's directory; without those that
 *     could not be computed
 * @param fingerprints those of the compiled configurations, by the same paths
 * @param differences for each server that was compared, the settings that differ from its compiled configuration
 * @param inspected the servers whose loaded files and variables were read, so that all their settings were compared
 */
public record ConfigComparison(
        SortedMap<String, String> digests,
        Map<String, Fingerprints> fingerprints,
        Map<ServerName, List<String>> differences,
        Set<ServerName> inspected) {
    public static final ConfigComparison UNKNOWN = new ConfigComparison(new TreeMap<>(), Map.of(), Map.of(), Set.of());
    private static final int SHORT_DIGEST_LENGTH = "sha256:".length() + 12;

    /**
     * Returns the digest of a server's compiled configuration, or null. A site that was rebuilt under new names runs
     * the configurations of its replacements.
     */
    @Nullable
    String compiledDigest(ServerModel server) {
        return find(digests, server);
    }

    Fingerprints compiledFingerprints(ServerModel server) {
        return Objects.requireNonNullElse(find(fingerprints, server), Fingerprints.NONE);
    }

    private static <T> @Nullable T find(Map<String, T> byPath, ServerModel server) {
        T own = byPath.get(server.configPath());
        return own == null ? byPath.get(replacementPathOf(server)) : own;
    }

    /** Returns whether a server reports the digest of its compiled configuration. */
    boolean hasCompiledDigest(ServerModel model, ServerState server) {
        String digest = server.live().configDigest();
        return digest != null && digest.equals(compiledDigest(model));
    }

    /**
     * Says that a server has not loaded both compiled files, if neither its digest nor its fingerprints show that. The
     * text is the same for either file, so that a step does not take the deployment of only one for progress.
     */
    public Optional<String> describeUnloadedFiles(ServerModel model, ServerState server) {
        Fingerprints compiled = compiledFingerprints(model);
        boolean isUnloaded = server.live().lacksFingerprints(compiled)
                || !server.live().loadedFiles().partsDifferingFrom(compiled).isEmpty();
        return isUnloaded && !hasCompiledDigest(model, server)
                ? Optional.of(Messages.format(
                        "It does not report the fingerprints of both `%s` and `accounts.conf`.", model.configPath()))
                : Optional.empty();
    }

    /**
     * Describes how a server's running configuration differs from the compiled one; empty if no difference is known.
     */
    public Optional<String> describeDifference(ServerModel model, ServerState server) {
        String runningDigest = server.live().configDigest();
        String expectedDigest = compiledDigest(model);
        List<String> differingSettings = differences.get(server.name());
        if (hasCompiledDigest(model, server)) {
            return Optional.empty();
        }
        if (differingSettings != null && !differingSettings.isEmpty()) {
            return Optional.of(Messages.format(
                    "These settings differ from the compiled configuration `%s`: %s.",
                    model.configPath(), differingSettings));
        }
        List<String> otherFiles = server.live().loadedFiles().partsDifferingFrom(compiledFingerprints(model)).stream()
                .map(part -> part == Fingerprints.Part.SERVER ? model.configPath() : "accounts.conf")
                .distinct()
                .toList();
        if (!otherFiles.isEmpty()) {
            return Optional.of(Messages.format(
                    "The server has loaded another version of %s than the one that the topology compiles to.",
                    otherFiles));
        }
        if (runningDigest == null || expectedDigest == null) {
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

    /** Adds settings that are known to differ from the topology, whatever the digests of these servers are. */
    public ConfigComparison withDifferences(Map<ServerModel, List<String>> changes) {
        var validDigests = new TreeMap<>(digests);
        var all = new HashMap<>(differences);
        changes.forEach((server, settings) -> {
            validDigests.remove(server.configPath());
            validDigests.remove(replacementPathOf(server));
            all.merge(
                    server.name(),
                    settings,
                    (known, added) -> Stream.concat(known.stream(), added.stream())
                            .distinct()
                            .toList());
        });
        return new ConfigComparison(validDigests, fingerprints, all, inspected);
    }

    public ConfigComparison withInspected(Set<ServerName> servers) {
        return new ConfigComparison(digests, fingerprints, differences, servers);
    }

    /** Accepts a digest as that of a server's compiled configuration, unless another one is known. */
    public ConfigComparison withDigest(ServerModel server, String digest) {
        var all = new TreeMap<>(digests);
        all.putIfAbsent(server.configPath(), digest);
        return new ConfigComparison(all, fingerprints, differences, inspected);
    }

    private static String replacementPathOf(ServerModel server) {
        return Role.REPLACEMENT.directory() + "/" + server.name() + ".conf";
    }

    /** Returns whether the tags are the only setting of a server that is known to differ. */
    boolean differsOnlyInTags(ServerName server) {
        return List.of("server_tags").equals(differences.get(server));
    }

    private static String abbreviate(String digest) {
        return Messages.sanitize(digest.substring(0, Math.min(digest.length(), SHORT_DIGEST_LENGTH)));
    }
}
