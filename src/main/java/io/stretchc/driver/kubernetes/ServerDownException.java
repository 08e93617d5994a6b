package io.stretchc.driver.kubernetes;

import io.stretchc.driver.HostException;

/** Kubernetes has started the container, but nats-server did not come up in it. */
final class ServerDownException extends HostException {
    ServerDownException(String message) {
        super(message);
    }
}
