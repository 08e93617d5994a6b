package io.stretchc.recovery.stages.replace;

import io.stretchc.language.topology.StreamName;
import java.util.Optional;

/** The new name of a key-value bucket, which is part of the subject of each key. */
public record BucketRename(StreamName former, StreamName renamed) {
    /** Returns empty unless the two streams are, or stand for, different key-value buckets. */
    public static Optional<BucketRename> between(String origin, String copy) {
        var former = new StreamName(ReplacementForm.nameInUse(origin));
        var renamed = new StreamName(ReplacementForm.nameInUse(copy));
        return former.isKeyValueBucket() && renamed.isKeyValueBucket() && !former.equals(renamed)
                ? Optional.of(new BucketRename(former, renamed))
                : Optional.empty();
    }

    String formerSubjects() {
        return former.bucketSubjects().get(0);
    }

    String newSubjects() {
        return renamed.bucketSubjects().get(0);
    }

    /** Returns the subject that a key has in the new bucket. */
    public String apply(String subject) {
        String prefix = withoutWildcard(formerSubjects());
        return subject.startsWith(prefix)
                ? withoutWildcard(newSubjects()) + subject.substring(prefix.length())
                : subject;
    }

    private static String withoutWildcard(String subjects) {
        return subjects.substring(0, subjects.length() - 1);
    }
}
