package io.stretchc.backups.store;

import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.QueryFault;

/** Connections to the accounts of a cluster. */
public interface Accounts {
    /** Returns the connection for API requests in an account. */
    ClusterQuery query(String account) throws QueryFault;

    /** Returns the connection for transferring the archives of an account's streams. */
    Transfer transfer(String account) throws QueryFault;
}
