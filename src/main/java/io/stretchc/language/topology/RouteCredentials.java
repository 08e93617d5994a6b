package io.stretchc.language.topology;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a server must present to join a cluster.
 *
 * @param timeoutSeconds how long a server may take to authenticate; null for the default of nats-server
 */
public record RouteCredentials(
        String user,
        Password.Environment password,
        @Nullable BigDecimal timeoutSeconds) {}
