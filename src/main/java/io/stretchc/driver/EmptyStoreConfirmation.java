package io.stretchc.driver;

import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.recovery.steps.StartServer;

/** Asks the operator whether a store is empty, for a driver that can neither check it nor set it aside. */
public interface EmptyStoreConfirmation {
    /** Returns whether the operator confirms that the store of the server is empty or missing now. */
    boolean confirms(StartServer action, ServerModel server);
}
