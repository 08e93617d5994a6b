package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.platform.text.StreamPath;
import java.util.List;
import java.util.Optional;

/** Checks for combinations of stream settings that nats-server rejects or that lose messages. */
final class StreamRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics diagnostics) {
        List<StreamSpec> streams = topology.source().streams();
        Path.ROOT.child("streams").forEachItem(streams, (stream, path) -> {
            var config = stream.config();
            if (stream.account().equals(AccountName.GLOBAL)) {
                checkGlobalAccountHasJetStream(topology.source().access(), path.child("account"), diagnostics);
            }
            String name = Messages.quote(stream.qualifiedName());
            if (config.mirror() != null) {
                checkMirror(config, name, path, diagnostics);
            }
            Long maxPerSubject = config.maxMsgsPerSubject();
            if (config.discardNewPerSubject()
                    && !(config.discard().equals("new") && maxPerSubject != null && maxPerSubject > 0)) {
                diagnostics.add(Code.ST101, path.child("discard_new_per_subject"), """
                        Stream %s cannot be created: `discard_new_per_subject` requires `discard: new` and a
                        per-subject limit.

                        Set `discard: new` and `max_msgs_per_subject`.""", name);
            }
            if (config.mirror() != null) {
                checkOrigin(config.mirror(), path.child("mirror"), diagnostics);
            }
            path.child("sources")
                    .forEachItem(
                            config.sources(), (source, sourcePath) -> checkOrigin(source, sourcePath, diagnostics));
            checkDuplicateWindow(config, name, path, diagnostics);
            checkBucketSubjects(stream, path, diagnostics);
            checkMirroredWorkQueue(stream, streams, path, diagnostics);
            if (config.allowRollup() && config.denyPurge()) {
                reportConflict(
                        path.child("allow_rollup"),
                        "Stream " + name,
                        "both `deny_purge` and `allow_rollup`",
                        diagnostics);
            }
        });
    }

    private static void checkMirror(StreamSpec.Config config, String name, Path path, Diagnostics diagnostics) {
        String subject = "Stream " + name;
        if (!config.subjects().isEmpty()) {
            reportConflict(path.child("subjects"), subject, "both `mirror` and `subjects`", diagnostics);
        }
        if (!config.sources().isEmpty()) {
            reportConflict(path.child("sources"), subject, "both `mirror` and `sources`", diagnostics);
        }
        if (config.firstSeq() != null) {
            reportConflict(path.child("first_seq"), subject, "both `mirror` and `first_seq`", diagnostics);
        }
    }

    private static void checkOrigin(StreamSpec.Origin origin, Path path, Diagnostics diagnostics) {
        String subject = "The mirror or source " + Messages.quote(origin.name());
        if (origin.filterSubject() != null && origin.hasSubjectTransforms()) {
            reportConflict(
                    path.child("subject_transforms"),
                    subject,
                    "both `filter_subject` and `subject_transforms`",
                    diagnostics);
        }
        if (origin.domain() != null && origin.external() != null) {
            reportConflict(path.child("external"), subject, "both `domain` and `external`", diagnostics);
        }
    }

    /** A work queue deletes the messages that a mirror has read, as if a worker had consumed them (2.10.27, 2.15.3). */
    private static void checkMirroredWorkQueue(
            StreamSpec stream, List<StreamSpec> streams, Path path, Diagnostics diagnostics) {
        StreamSpec.Origin mirrored = stream.config().mirror();
        if (mirrored == null || mirrored.domain() != null || mirrored.external() != null) {
            return;
        }
        boolean mirrorsWorkQueue = streams.stream()
                .anyMatch(s -> s.account().equals(stream.account())
                        && s.name().text().equals(mirrored.name())
                        && s.config().retention().equals("workqueue"));
        if (mirrorsWorkQueue) {
            diagnostics.add(
                    Code.ST109,
                    path.child("mirror"),
                    """
                    Workers of the work queue `%s` will miss messages: its mirror `%s` consumes them.

                    Publish to a stream with `retention: limits`, let the work queue source from it, and mirror that
                    stream instead.""",
                    StreamPath.of(stream.account().text(), mirrored.name()),
                    stream.qualifiedName());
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
    private static void checkDuplicateWindow(
            StreamSpec.Config config, String name, Path path, Diagnostics diagnostics) {
        Optional<Age> window = Optional.ofNullable(config.duplicateWindow()).flatMap(Age::parse);
        Optional<Age> age =
                Optional.ofNullable(config.maxAge()).flatMap(Age::parse).filter(a -> !a.isZero());
        if (window.isPresent() && age.isPresent() && window.get().compareTo(age.get()) > 0) {
            var link = new Link(path.child("max_age"), "`max_age` set here");
            diagnostics.add(
                    Code.ST101,
                    path.child("duplicate_window"),
                    link,
                    """
                    Stream %s cannot be created: `duplicate_window` (`%s`) exceeds `max_age` (`%s`).

                    Lower `duplicate_window` to at most `max_age`.""",
                    name,
                    config.duplicateWindow(),
                    config.maxAge());
        }
    }

    private static void reportConflict(Path path, String subject, String setting, Diagnostics diagnostics) {
        diagnostics.add(Code.ST101, path, """
    %s cannot have %s.

    Remove one of the two.""", subject, setting);
    }
}
