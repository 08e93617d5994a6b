package io.stretchc.cluster.observe;

import io.stretchc.language.diag.StretchcException;

/** The cluster could not be asked. The message is a sentence for the operator, without secrets. */
public final class QueryFault extends StretchcException {
    private final Reason reason;

    /** A fault whose message also says what to do. */
    public QueryFault(Reason reason, String message) {
        super(Kind.UNREACHABLE, message);
        this.reason = reason;
    }

    /** The connection was lost while in use. */
    public static QueryFault lost(String message) {
        return new QueryFault(Reason.LOST, message);
    }

    /** No server accepted the connection. */
    public static QueryFault unreachable(String message) {
        return new QueryFault(Reason.UNREACHABLE, message);
    }

    /** The credentials were refused or are missing. */
    public static QueryFault login(String message) {
        return new QueryFault(Reason.LOGIN, message);
    }

    /** TLS failed. */
    public static QueryFault tls(String message) {
        return new QueryFault(Reason.TLS, message);
    }

    /** Kinds of faults. */
    public enum Reason {
        /** No server accepted the connection. */
        UNREACHABLE,
        /** The credentials were refused or are missing. */
        LOGIN,
        /** TLS failed: the certificate, the name, or TLS at one side only. */
        TLS,
        /** The connection was lost while in use. */
        LOST
    }

    /** The kind of the fault. */
    public Reason reason() {
        return reason;
    }
}
