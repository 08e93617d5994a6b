package io.stretchc.language.diag;

import static io.stretchc.language.diag.Severity.ERROR;
import static io.stretchc.language.diag.Severity.HINT;
import static io.stretchc.language.diag.Severity.WARNING;

/**
 * The kinds of diagnostics. The two letters name the area: {@code YM} YAML, {@code SC} schema, {@code TP} topology,
 * {@code AC} access, {@code NW} network, {@code QM} quorum, {@code PL} placement, {@code ST} streams, {@code DU}
 * durability, {@code FS} files. Each code has a page in {@code src/docs/codes}, which {@code stretchc explain} prints.
 */
public enum Code {
    YM101(ERROR, "The YAML cannot be read"),
    YM102(ERROR, "The file contains no document"),
    YM103(ERROR, "A key appears twice, or a merge is not of mappings"),
    YM104(ERROR, "Aliases expand without bound"),
    YM105(ERROR, "A YAML type tag has no meaning here"),
    YM106(ERROR, "The file is too large"),
    FS101(ERROR, "A file cannot be read or written"),
    FS102(ERROR, "The output directory belongs to another topology"),
    FS103(WARNING, "A file that no longer belongs here was changed by hand"),
    FS104(ERROR, "A file that stretchc did not write is in the way"),
    SC101(ERROR, "A key is unknown"),
    SC102(ERROR, "A value has the wrong type"),
    SC103(ERROR, "A key is missing"),
    SC104(ERROR, "A value is not one of those allowed"),
    SC105(ERROR, "A value has the wrong form"),
    SC106(ERROR, "Too few or too many entries"),
    TP101(ERROR, "Two things have the same name"),
    TP102(ERROR, "A name that nats-server rejects or misreads"),
    TP103(WARNING, "A name that causes trouble later"),
    TP104(ERROR, "Two server names have the same peer id"),
    TP105(ERROR, "A name refers to nothing"),
    TP106(ERROR, "A nats-server version that is not supported"),
    TP107(ERROR, "A setting that the declared nats-server version does not have"),
    TP108(ERROR, "An extra setting collides with a generated one"),
    TP109(ERROR, "A value that a configuration cannot hold"),
    TP110(ERROR, "Two clusters share a name or a domain"),
    TP111(WARNING, "An accepted code that never occurs or cannot be accepted"),
    TP112(WARNING, "A nats-server version newer than those known"),
    TP113(ERROR, "A nats-server version that was never released"),
    TP114(HINT, "Commands that do not say which server of a host they mean"),
    TP115(ERROR, "Messages that are larger than the buffer for them"),
    AC101(WARNING, "No system account has a user"),
    AC102(ERROR, "There is more than one system account"),
    AC103(ERROR, "An account beside an operator has more than logins of stretchc"),
    AC104(ERROR, "A user without an identity, or with two"),
    AC105(ERROR, "A secret appears in plain text"),
    AC106(WARNING, "A listener lets anybody in"),
    AC107(WARNING, "The user for clients without credentials has a password hash"),
    AC108(ERROR, "A password is taken from a setting instead of the environment"),
    AC109(ERROR, "A setting that the global account cannot have"),
    AC110(ERROR, "Leaf nodes and gateways without a system account"),
    AC111(WARNING, "A login of stretchc depends on the authorization callout"),
    NW101(ERROR, "Two servers listen on the same port of one host"),
    NW102(ERROR, "A port that the topology needs is missing"),
    NW103(WARNING, "Fewer routes than servers"),
    NW104(ERROR, "An invalid address"),
    NW105(ERROR, "Two servers use the same store directory of one host"),
    NW106(ERROR, "A leaf cluster that cannot connect"),
    NW107(WARNING, "A backbone that leaf clusters cannot address"),
    NW108(WARNING, "The first leader election needs other clusters"),
    NW201(WARNING, "No TLS between sites"),
    NW202(HINT, "Passwords are sent without TLS"),
    NW203(HINT, "Monitoring pages are open to everybody"),
    NW204(WARNING, "Route TLS with host names needs `advertise`"),
    QM101(WARNING, "An even number of voters"),
    QM102(WARNING, "The loss of a site costs the meta quorum"),
    QM103(ERROR, "A recovery technique that the version does not support"),
    QM104(WARNING, "Arbiters that do not restore the quorum"),
    QM105(WARNING, "Too few voters"),
    QM106(WARNING, "Stand-ins that cannot stand in"),
    QM107(WARNING, "The meta group spans other clusters"),
    PL101(WARNING, "A JetStream server without a unique tag"),
    PL102(WARNING, "A placement that disables the unique tag"),
    PL103(ERROR, "Fewer matching servers than replicas"),
    PL104(ERROR, "Fewer distinct unique tags than replicas"),
    PL105(ERROR, "A stream that no server can take"),
    PL106(WARNING, "A stream that lies within one site"),
    PL108(HINT, "A tag that nats-server converts to lower case"),
    PL109(ERROR, "Fallbacks that form a circle"),
    PL110(WARNING, "An even number of replicas"),
    PL111(WARNING, "A preferred site without a matching server"),
    PL112(WARNING, "A server with several unique tags"),
    PL113(WARNING, "A fallback that helps no stream"),
    PL114(ERROR, "A fallback with the same tags as its placement"),
    PL115(WARNING, "A lost server that no fallback can replace"),
    PL116(WARNING, "Streams that can stop when a site is lost"),
    ST101(ERROR, "Settings of a stream that contradict each other"),
    ST102(ERROR, "A subject that nats-server rejects"),
    ST103(ERROR, "Two streams take the same subjects"),
    ST104(WARNING, "Streams that reserve more than their account allows"),
    ST105(WARNING, "Survivors of a site without room for the streams"),
    ST106(WARNING, "A stream with the name of a bucket that clients cannot use as one"),
    ST107(WARNING, "Reservations that the servers have no room for"),
    ST108(HINT, "A stream without limits on servers that have one"),
    ST109(WARNING, "A mirror that empties a work queue"),
    DU101(WARNING, "Acknowledged messages may not be on disk");

    private final Severity severity;
    private final String title;

    Code(Severity severity, String title) {
        this.severity = severity;
        this.title = title;
    }

    public Severity severity() {
        return severity;
    }

    /** Returns a short description that is the same for every occurrence. */
    public String title() {
        return title;
    }
}
