package io.stretchc.compiler.check;

import io.stretchc.compiler.conf.ConfNormalizer;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.StreamName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.StreamPath;
import io.stretchc.release.KnownVersions;
import io.stretchc.release.ServerFact;
import java.util.HashMap;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Checks that a mirror or source which nats-server accepts also works as a copy of its origin (2.10.27, 2.12.15, 2.15.4).
 *
 * @param declared the origin, if the topology declares it
 * @param path the entry of the mirror or source
 */
record CopyRules(
        StreamSpec stream,
        StreamSpec.Origin origin,
        Optional<StreamSpec> declared,
        ServerVersion version,
        Path path,
        Diagnostics diagnostics) {
    private static final String ROLLUPS = "allow_rollup_hdrs";
    private static final String MESSAGE_TTL = "allow_msg_ttl";
    private static final String MAX_AGE = "max_age";

    static void check(ResolvedTopology topology, Diagnostics diagnostics) {
        Topology source = topology.source();
        ServerVersion version = Objects.requireNonNullElse(source.cluster().version(), KnownVersions.newest());
        var accounts = new CrossAccountRules(topology, diagnostics);
        var streams = new HashMap<String, StreamSpec>();
        source.streams().forEach(stream -> streams.put(stream.qualifiedName(), stream));
        source.streamsByPath()
                .forEach((streamPath, stream) -> streamPath
                        .child("sources")
                        .forEachItem(stream.config().origins(), (origin, sourcePath) -> {
                            Path path = stream.config().mirror() == null ? sourcePath : streamPath.child("mirror");
                            Function<String, Optional<StreamSpec>> findBesideOrigin =
                                    name -> accounts.findAccount(stream, origin)
                                            .map(account -> streams.get(StreamPath.of(account, name)));
                            accounts.check(stream, origin, path);
                            new CopyRules(
                                            stream,
                                            origin,
                                            findBesideOrigin.apply(origin.name()),
                                            version,
                                            path,
                                            diagnostics)
                                    .checkCopy();
                            new BucketCopyRules(stream, origin, findBesideOrigin, path, diagnostics).check(version);
                        }));
    }

    private void checkCopy() {
        checkRollups();
        declared.ifPresent(from -> {
            checkMessageTtl(from);
            checkAge(from);
            checkWorkQueue(from);
        });
        if (isMirror() && settings().isSet("duplicate_window")) {
            diagnostics.add(Code.ST116, path, """
                    The `duplicate_window` of mirror `%s` does not last: a cluster discards it at once, and a standalone server when it restarts.

                    Do not rely on it to detect duplicates after a promotion.""", stream.qualifiedName());
        }
    }

    /** Before 2.14, a stream without rollups rejects a copied one. Later versions store it, and remove nothing. */
    private void checkRollups() {
        boolean hasRollups =
                declared.map(from -> from.config().settings().isSet(ROLLUPS)).orElse(isBucket(origin.name()));
        if (!hasRollups || settings().isSet(ROLLUPS)) {
            return;
        }
        if (!ServerFact.COPIED_ROLLUPS_ACCEPTED.isTrueFor(version)) {
            diagnostics.add(Code.ST115, path, """
                    Stream `%s` can stop copying from `%s` or miss messages: without `allow_rollup_hdrs`, nats-server %s rejects the rollups of the origin, such as a purge of a key.

                    Set `allow_rollup_hdrs: true`.""", stream.qualifiedName(), origin.name(), version);
        } else if (mustFollow(ROLLUPS)) {
            reportKept("rollups and purges of keys remove", ROLLUPS + ": true");
        }
    }

    private void checkMessageTtl(StreamSpec from) {
        if (from.config().settings().isSet(MESSAGE_TTL) && !settings().isSet(MESSAGE_TTL) && mustFollow(MESSAGE_TTL)) {
            reportKept("expire by their own TTL", MESSAGE_TTL + ": true");
        }
    }

    /** An origin with delete markers announces each expiry in a rollup, which is copied. */
    private void checkAge(StreamSpec from) {
        long originAge = from.config().settings().number(MAX_AGE);
        long age = settings().number(MAX_AGE);
        if (servesBucket()
                && originAge > 0
                && (age == 0 || age > originAge)
                && !from.config().settings().isSet("subject_delete_marker_ttl")) {
            reportKept("expire by their age", settings().keyOf(MAX_AGE) + ": " + ConfNormalizer.formatNanos(originAge));
        }
    }

    private void reportKept(String removal, String setting) {
        diagnostics.add(Code.ST115, path, """
                Stream `%s` will keep the entries of `%s` that %s: nats-server copies no removals.

                Set `%s`.""", stream.qualifiedName(), origin.name(), removal, setting);
    }

    /** A message stays in a work queue while a consumer awaits it. From 2.14, that of a mirror no longer excludes others. */
    private void checkWorkQueue(StreamSpec queue) {
        if (!isMirror() || !queue.config().retention().equals("workqueue")) {
            return;
        }
        if (!ServerFact.MIRRORS_SHARE_WORK_QUEUES.isTrueFor(version)) {
            diagnostics.add(Code.ST109, path, """
                    Workers of the work queue `%s` can miss messages: on nats-server %s, its mirror `%s` consumes those that no consumer awaits, and can keep workers from creating one.

                    Publish to a stream with `retention: limits`, let the work queue source from it, and mirror that stream instead.""", queue.qualifiedName(), version, stream.qualifiedName());
        } else if (!hasWorkersForAllSubjects(queue)) {
            diagnostics.add(Code.ST109, path, """
                    The work queue `%s` loses the messages that arrive before their consumer exists: its mirror `%s` consumes them.

                    Declare `consumers` for all subjects of the work queue.""", queue.qualifiedName(), stream.qualifiedName());
        }
    }

    private static boolean hasWorkersForAllSubjects(StreamSpec queue) {
        List<String> filters = queue.presentConsumers().stream()
                .flatMap(consumer -> consumer.filters().isEmpty() ? Stream.of(">") : consumer.filters().stream())
                .toList();
        return !filters.isEmpty()
                && Subjects.findUncovered(queue.storedSubjects(), filters).isEmpty();
    }

    /** Any other stream may be an archive: one with sources, or a mirror that turns the setting off explicitly. */
    private boolean mustFollow(String setting) {
        return servesBucket() || (isMirror() && !settings().isStated(setting));
    }

    /** A mirror of a bucket, whatever its name, can answer direct reads for its origin. */
    private boolean servesBucket() {
        return isBucket(origin.name()) && (isMirror() || isBucket(stream.name().text()));
    }

    private static boolean isBucket(String name) {
        return !new StreamName(name).bucketSubjects().isEmpty();
    }

    private boolean isMirror() {
        return stream.config().mirror() != null;
    }

    private DeclaredSettings settings() {
        return stream.config().settings();
    }
}
