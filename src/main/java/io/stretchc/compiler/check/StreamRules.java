package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.syntax.Diagnostics.Link;
import io.stretchc.language.topology.Access;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.StreamSpec;
import java.util.List;
import java.util.Optional;

/** Checks for stream settings that nats-server refuses together. */
final class StreamRules implements Rule {
    @Override
    public void check(ResolvedTopology topology, Diagnostics found) {
        List<StreamSpec> streams = topology.source().streams();
        Path.ROOT.child("streams").each(streams, (stream, at) -> {
            var c = stream.config();
            if (stream.account().equals(AccountName.GLOBAL)) {
                global(topology.source().access(), at.child("account"), found);
            }
            String name = Messages.of(stream.name());
            boolean mirror = c.mirror() != null;
            String copy = "mirror " + name;
            against(mirror && !c.subjects().isEmpty(), at.child("subjects"), copy, "subjects of its own", found);
            against(mirror && !c.sources().isEmpty(), at.child("sources"), copy, "sources", found);
            against(mirror && c.firstSeq() != null, at.child("first_seq"), copy, "a first sequence", found);
            Long most = c.maxMsgsPerSubject();
            if (c.discardNewPerSubject() && !(c.discard().equals("new") && most != null && most > 0)) {
                found.add(Code.ST101, at.child("discard_new_per_subject"), """
                        The stream %s sets `discard_new_per_subject` without `discard: new` and a limit per subject.

                        Add `discard: new` and `max_msgs_per_subject`.""", name);
            }
            if (c.mirror() != null) {
                origin(c.mirror(), at.child("mirror"), found);
            }
            at.child("sources").each(c.sources(), (source, sourceAt) -> origin(source, sourceAt, found));
            duplicates(c, name, at, found);
            bucket(stream, at, found);
            queue(stream, streams, at, found);
            String keeps = "stream " + name + " with `deny_purge`";
            against(c.allowRollup() && c.denyPurge(), at.child("allow_rollup"), keeps, "rollups", found);
        });
    }

    private static void origin(StreamSpec.Origin origin, Path at, Diagnostics found) {
        String who = "origin " + Messages.of(origin.name());
        against(
                origin.filterSubject() != null && origin.hasSubjectTransforms(),
                at.child("subject_transforms"),
                who,
                "both `filter_subject` and `subject_transforms`",
                found);
        against(
                origin.domain() != null && origin.external() != null,
                at.child("external"),
                who,
                "both `domain` and `external`",
                found);
    }

    /** A work queue deletes what a mirror has read, as if a worker had (2.10.27, 2.15.3). */
    private static void queue(StreamSpec stream, List<StreamSpec> streams, Path at, Diagnostics found) {
        StreamSpec.Origin mirrored = stream.config().mirror();
        if (mirrored == null || mirrored.domain() != null || mirrored.external() != null) {
            return;
        }
        boolean queue = streams.stream()
                .anyMatch(s -> s.account().equals(stream.account())
                        && s.name().text().equals(mirrored.name())
                        && s.config().retention().equals("workqueue"));
        if (queue) {
            found.add(Code.ST109, at.child("mirror"), """
                    The stream `%s` mirrors the work queue `%s`, and takes messages away from its workers.

                    Keep the messages in a stream with `retention: limits`, let the work queue source that one, and
                    mirror it.""", stream.name(), mirrored.name());
        }
    }

    /** Checks the subjects of a stream that has the name of a bucket, by which clients find it. */
    private static void bucket(StreamSpec stream, Path at, Diagnostics found) {
        String name = stream.name().text();
        StreamSpec.Config c = stream.config();
        stream.name().bucket().stream().limit(c.origins().isEmpty() ? 1 : 0).forEach(subject -> {
            if (!c.subjects().contains(subject)) {
                String key = (name.startsWith("KV_") ? "kv: " : "object: ") + name.substring(name.indexOf('_') + 1);
                found.add(Code.ST106, at.child("name"), """
                        The stream `%s` has the name of a bucket, but not its subject `%s`.

                        Write `%s` instead of `name`, or rename the stream.
                        """, name, subject, key);
            }
        });
    }

    /**
     * Checks that the global account has JetStream: nats-server gives it to that account only if there is no other one
     * but the system account (seen on 2.9.25, 2.10.27 and 2.15.3).
     */
    private static void global(Access access, Path at, Diagnostics found) {
        access.accounts().stream()
                .filter(a -> !a.system() && !a.global())
                .findFirst()
                .ifPresent(other -> found.add(Code.AC109, at, """
                        The global account `$G` has no JetStream, since there is the account `%s` too.

                        Put the stream into an account of its own.""", other.name()));
    }

    /**
     * Checks the duplicate window. nats-server refuses with "duplicates window can not be larger then max age" (2.9 to
     * 2.15); an age of zero is no limit.
     */
    private static void duplicates(StreamSpec.Config c, String name, Path at, Diagnostics found) {
        Optional<Age> window = Optional.ofNullable(c.duplicateWindow()).flatMap(Age::parse);
        Optional<Age> age = Optional.ofNullable(c.maxAge()).flatMap(Age::parse).filter(a -> !a.none());
        if (window.isPresent() && age.isPresent() && window.get().compareTo(age.get()) > 0) {
            var limit = new Link(at.child("max_age"), "the age");
            found.add(Code.ST101, at.child("duplicate_window"), limit, """
                    The stream %s remembers message ids for `%s`, which is longer than `max_age` keeps messages, `%s`.

                    Make `duplicate_window` at most as long as `max_age`.""", name, c.duplicateWindow(), c.maxAge());
        }
    }

    private static void against(boolean given, Path at, String who, String what, Diagnostics found) {
        if (given) {
            found.add(Code.ST101, at, """
                    The %s cannot have %s.

                    Remove one of the two.""", who, what);
        }
    }
}
