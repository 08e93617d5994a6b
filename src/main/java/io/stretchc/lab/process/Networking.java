package io.stretchc.lab.process;

/** How the servers of a lab reach each other. */
enum Networking {
    /** All servers listen on 127.0.0.1. */
    LOOPBACK,
    /** Each server has a network namespace with its own address; see {@link Namespaces}. */
    NAMESPACES
}
