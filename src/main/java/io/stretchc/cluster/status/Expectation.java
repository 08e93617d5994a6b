package io.stretchc.cluster.status;

import static io.stretchc.cluster.status.Invariant.IV101;
import static io.stretchc.cluster.status.Invariant.IV103;
import static io.stretchc.cluster.status.Invariant.IV104;
import static io.stretchc.cluster.status.Invariant.IV105;
import static io.stretchc.cluster.status.Invariant.IV202;
import static io.stretchc.cluster.status.Invariant.IV203;
import static io.stretchc.cluster.status.Invariant.IV204;
import static io.stretchc.cluster.status.Invariant.IV205;
import static io.stretchc.cluster.status.Invariant.IV206;
import static io.stretchc.cluster.status.Invariant.IV207;
import static io.stretchc.cluster.status.Invariant.IV208;
import static io.stretchc.cluster.status.Invariant.IV209;
import static io.stretchc.cluster.status.Invariant.IV210;
import static io.stretchc.cluster.status.Invariant.IV212;

import java.util.EnumSet;
import java.util.List;
import java.util.function.Predicate;

/**
 * The state that a cluster is meant to be in after a change, and the invariants that hold in it. Only those that a plan
 * can bring about are among them.
 */
@SuppressWarnings("ImmutableEnumChecker") // the sets are never changed
public enum Expectation {
    /** Every server runs, and streams and leaders are at home. */
    HOME(Invariant::planned),
    /** Every server runs another release. Streams and tags are as they were: elsewhere, if a site is evacuated. */
    UPGRADED(EnumSet.of(IV101, IV103, IV104, IV105, IV202, IV203, IV204, IV206, IV209, IV210, IV212)::contains),
    /** A part of a change is done: all groups are whole, and servers and streams may still be as they were before. */
    CHANGING(EnumSet.of(IV101, IV103, IV104, IV202, IV203, IV204, IV209, IV210, IV212)::contains),
    /** Every server runs, and streams are at home; leaders may be elsewhere. */
    LEADERS_ANYWHERE(i -> i.planned() && i != IV208),
    /** Every server runs, and leaders are at home; streams may be where they were moved to before. */
    STREAMS_ANYWHERE(i -> i.planned() && i != IV205 && i != IV207),
    /** A site is gone for good, and its members are removed. */
    SITE_REMOVED(EnumSet.of(IV101, IV103, IV104, IV105, IV202, IV203, IV204, IV206, IV209, IV210)::contains),
    /** A site is gone for good, and stand-ins are members under its names until it is rebuilt. */
    SITE_STOOD_IN_FOR(EnumSet.of(IV101, IV103, IV104, IV202, IV203, IV204, IV206, IV209, IV210)::contains),
    /** A site is away for a while: its members still count, and its replicas are missing. */
    SITE_AWAY(EnumSet.of(IV101, IV206)::contains),
    /** Servers are silent, and streams have their replicas elsewhere: tags are lent and placements are changed. */
    FALLEN_BACK(EnumSet.of(IV101, IV104, IV105, IV202, IV204, IV206, IV209, IV210)::contains);

    private final Predicate<Invariant> holds;

    Expectation(Predicate<Invariant> holds) {
        this.holds = holds;
    }

    /** The expected invariants that are broken, as sentences. */
    public List<String> broken(CheckContext evidence) {
        return Invariants.judge(evidence).stream()
                .filter(f -> f.verdict() == Verdict.BROKEN && holds.test(f.invariant()))
                .filter(f -> f.invariant() != IV103 || !MetaChecks.othersAway(evidence))
                .map(f -> f.invariant() + " " + f.invariant().title() + ": " + f.subject() + ": " + f.evidence())
                .toList();
    }
}
