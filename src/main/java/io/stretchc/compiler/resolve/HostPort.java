package io.stretchc.compiler.resolve;

import org.jspecify.annotations.Nullable;

/** An address to connect to. IPv6 addresses are shown in brackets. */
public record HostPort(String host, int port) {
    /**
     * Returns the host of {@code host} or {@code host:port}. An IPv6 address must be in brackets, which are removed.
     */
    public static String parseHost(String address) {
        int colon = address.lastIndexOf(':');
        String host = colon < 0 || address.endsWith("]") ? address : address.substring(0, colon);
        return host.replaceAll("^\\[|]$", "");
    }

    /** Returns the port of an address, or null if it has none. */
    public static @Nullable Long parsePort(@Nullable String address) {
        String port = address == null ? "" : address.substring(address.lastIndexOf(':') + 1);
        return port.matches("\\d{1,5}") ? Long.valueOf(port) : null;
    }

    public static boolean isIpAddress(String host) {
        return host.matches("[0-9.]+|.*:.*");
    }

    public static boolean isLoopback(String host) {
        return host.equals("localhost") || host.startsWith("127.") || host.equals("::1");
    }

    @Override
    public String toString() {
        return (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
