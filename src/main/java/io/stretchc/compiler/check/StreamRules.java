package io.stretchc.compiler.check;

import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.compile.StreamUpdateRules;
import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingConstraint;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/** Checks for combinations of stream settings that nats-server rejects or that lose messages. */
final class StreamRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        check(topology, stream -> true, diagnostics);
    }

    static void check(ResolvedTopology topology, Predicate<StreamSpec> isSelected, Diagnostics diagnostics) {
        Topology source = topology.source();
        ServerVersion version = Objects.requireNonNullElse(source.cluster().version(), KnownVersions.newest());
        var origins = new OriginRules(source.streams(), version, diagnostics);
        source.streamsByPath().forEach((path, stream) -> {
            if (!isSelected.test(stream)) {
                return;
            }
            if (stream.account().equals(AccountName.GLOBAL)) {
                checkGlobalAccountHasJetStream(source.access(), path.child("account"), diagnostics);
            }
            var checks = new ApiSettingChecks(
                    "Stream " + Messages.quote(stream.qualifiedName()),
                    stream.config().settings(),
                    path,
                    diagnostics);
            for (SettingConstraint constraint : SettingConstraint.OF_STREAMS) {
                boolean isWarning = constraint.first().setting().equals("mirror_direct");
                (isWarning ? checks.asWarnings() : checks).checkConstraints(List.of(constraint));
            }
            checks.checkExtra(SettingTable.STREAM, source.cluster().version());
            checkRanges(stream, checks);
            checkPlacementCluster(topology.backbone().clusterNames(), checks);
            checkDuplicateWindow(checks);
            checks.asWarnings().checkTextSizes();
            checkTransforms(version, checks.asWarnings());
            if (!topology.doubts().hasErrorAt(path.child("subjects"))) {
                checkBucketSubjects(stream, path, diagnostics);
            }
            origins.check(stream, path);
        });
    }

    private static void checkRanges(StreamSpec stream, ApiSettingChecks checks) {
        DeclaredSettings settings = checks.settings();
        checks.asWarnings().checkMinimum("max_age", "100ms");
        checks.asWarnings().checkMinimum("duplicate_window", "100ms");
        checks.checkMinimum("subject_delete_marker_ttl", "1s");
        if (settings.number("max_msg_size") > Integer.MAX_VALUE) {
            checks.asWarnings()
                    .reject(
                            "max_msg_size",
                            "its messages must be limited to less than 2 GiB",
                            "Lower the limit, or remove it.");
        }
        if (settings.isSet("persist_mode") && stream.replicas() > 1) {
            checks.reject(
                    "persist_mode",
                    "`persist_mode: async` allows only one replica",
                    "Remove it, or set `replicas: 1`.");
        }
    }

    private static void checkPlacementCluster(List<String> clusters, ApiSettingChecks checks) {
        String named = checks.settings().text(StreamRequest.PLACEMENT_CLUSTER);
        if (!named.isEmpty() && !clusters.contains(named)) {
            checks.reject(
                    StreamRequest.PLACEMENT_CLUSTER,
                    Messages.format("it belongs in cluster `%s`, but this topology describes %s", named, clusters),
                    "Declare it in the topology of that cluster.");
        }
    }

    private static void checkTransforms(ServerVersion version, ApiSettingChecks checks) {
        DeclaredSettings settings = checks.settings();
        if (settings.isSet("subject_transform")) {
            checks.checkTransform("subject_transform", settings.get("subject_transform"), version);
        }
        if (settings.isSet("republish")) {
            checkRepublish(version, checks);
            checks.checkDestination(
                    "republish", settings.get("republish").path("dest").asText(), version);
        }
    }

    private static void checkRepublish(ServerVersion version, ApiSettingChecks checks) {
        if (StreamUpdateRules.storesWhatItRepublishes(checks.settings()::get)) {
            checks.reject(
                    "republish",
                    "it would store the messages that it republishes",
                    "Republish to a subject outside the subjects of the stream.");
        } else {
            checks.checkTransform(
                    "republish", checks.settings().get("republish"), new VersionedRules(version)::checkRepublish);
        }
    }

    /**
     * Clients find a key-value or object bucket by its stream name, so such a stream needs the subjects of a bucket.
     */
    private static void checkBucketSubjects(StreamSpec stream, Path path, Diagnostics diagnostics) {
        String name = stream.name().text();
        StreamSpec.Config config = stream.config();
        if (!config.origins().isEmpty()) {
            return;
        }
        stream.name().bucketSubjects().stream().findFirst().ifPresent(subject -> {
            if (!config.subjects().contains(subject)) {
                String key = (name.startsWith("KV_") ? "kv: " : "object: ") + name.substring(name.indexOf('_') + 1);
                diagnostics.add(Code.ST106, path.child("name"), """
                        Clients cannot use stream `%s` as a bucket: it is named like one, but lacks the subject
                        `%s`.

                        Declare it with `%s` instead of `name`, or rename the stream.""", stream.qualifiedName(), subject, key);
            }
        });
    }

    /**
     * nats-server enables JetStream for the global account only if there is no other account besides the system account
     * (seen on 2.9.25, 2.10.27 and 2.15.3).
     */
    private static void checkGlobalAccountHasJetStream(Access access, Path path, Diagnostics diagnostics) {
        access.accounts().stream()
                .filter(a -> !a.system() && !a.isGlobal())
                .findFirst()
                .ifPresent(other -> diagnostics.add(Code.AC109, path, """
                        The global account `$G` cannot have streams: nats-server disables JetStream for it because
                        account `%s` exists.

                        Move the stream to a named account.""", other.name()));
    }

    /**
     * nats-server rejects a window above {@code max_age} with "duplicates window can not be larger then max age" (2.9
     * to 2.15). An age of zero means no limit.
     */
    private static void checkDuplicateWindow(ApiSettingChecks checks) {
        DeclaredSettings settings = checks.settings();
        long window = settings.number("duplicate_window");
        long age = settings.number("max_age");
        if (age > 0 && window > age) {
            String ageKey = settings.keyOf("max_age");
            var link = new Link(checks.pathOf("max_age"), Messages.quote(ageKey) + " set here");
            checks.diagnostics()
                    .add(
                            Code.ST101,
                            checks.pathOf("duplicate_window"),
                            link,
                            """
                    %s cannot be created: `duplicate_window` (`%s`) exceeds `%s` (`%s`).

                    Lower `duplicate_window` to at most `%s`.""",
                            checks.subject(),
                            ConfNormalizer.formatNanos(window),
                            ageKey,
                            ConfNormalizer.formatNanos(age),
                            ageKey);
        }
    }
}
