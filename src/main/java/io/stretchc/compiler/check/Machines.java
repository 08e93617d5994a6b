package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ServerModel;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/**
 * Determines which servers share a machine, as far as the topology shows: they have the same host, or one listens on
 * the host or listen address of the other. All names of the loopback interface are one machine.
 */
final class Machines {
    static final String LOOPBACK = "loopback";

    private static final List<String> WILDCARD_ADDRESSES = List.of("0.0.0.0", "::", "0:0:0:0:0:0:0:0");

    /** The address of a pod, which is another pod in the Kubernetes cluster of another NATS cluster. */
    private static final Pattern POD_ADDRESS = Pattern.compile("[^.]+\\.([^.]+-headless|[^.]+\\.[^.]+\\.svc)(\\..*)?");

    private Machines() {}

    /** Returns the names that identify the machine of a server. */
    static List<String> namesOf(ServerModel server) {
        var names = new ArrayList<String>();
        String host = machineName(server.host());
        names.add(POD_ADDRESS.matcher(host).matches() ? host + " in " + server.cluster() : host);
        String listen = machineName(server.listen());
        // A loopback listen address does not identify the machine; the host of the server does.
        boolean identifiesMachine =
                !WILDCARD_ADDRESSES.contains(listen) && !listen.equals(LOOPBACK) && !names.contains(listen);
        if (identifiesMachine) {
            names.add(listen);
        }
        return names;
    }

    /** Returns whether two servers of one machine listen on the same address, or one of them on all addresses. */
    static boolean isListenAddressShared(ServerModel first, ServerModel second) {
        String firstAddress = normalize(first.listen());
        String secondAddress = normalize(second.listen());
        return firstAddress.equals(secondAddress) || isWildcard(firstAddress) || isWildcard(secondAddress);
    }

    static boolean isLoopback(String address) {
        return machineName(address).equals(LOOPBACK);
    }

    /** Returns whether a listen address stands for all addresses of the machine. */
    static boolean isWildcard(String listen) {
        return WILDCARD_ADDRESSES.contains(normalize(listen));
    }

    private static String machineName(String name) {
        String address = normalize(name);
        return address.startsWith("127.") || address.equals("::1") ? LOOPBACK : address;
    }

    private static String normalize(String name) {
        String lowerCase = name.toLowerCase(Locale.ROOT);
        String withoutFinalDot = lowerCase.endsWith(".") ? lowerCase.substring(0, lowerCase.length() - 1) : lowerCase;
        return withoutFinalDot.equals("localhost") ? "127.0.0.1" : withoutFinalDot;
    }
}
