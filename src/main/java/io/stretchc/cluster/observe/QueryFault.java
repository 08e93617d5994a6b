package io.stretchc.cluster.observe;

import io.stretchc.language.diag.StretchcException;

/** The cluster could not be queried. The message is a sentence for the operator, without secrets. */
public final class QueryFault extends StretchcException {
    private final Reason reason;

    /** Creates an exception. The message should include a remedy. */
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

    /** Why the cluster could not be queried. */
    public enum Reason {
        /** No server accepted the connection. */
        UNREACHABLE,
        /** The credentials were refused or are missing. */
        LOGIN,
        /** TLS failed: a bad certificate, a wrong host name, or TLS on one side only. */
        TLS,
        /** The connection was lost while in use. */
        LOST
    }

    public Reason reason() {
        return reason;
    }
}
