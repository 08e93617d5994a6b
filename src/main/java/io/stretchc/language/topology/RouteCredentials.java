package io.stretchc.language.topology;

import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/**
 * The credentials that a server must present to join a cluster.
 *
 * @param password null if the certificate of a server names the user
 * @param timeoutSeconds how long a server may take to authenticate; null for the default of nats-server
 */
public record RouteCredentials(
        String user,
        Password.@Nullable Environment password,
        @Nullable BigDecimal timeoutSeconds) {}
