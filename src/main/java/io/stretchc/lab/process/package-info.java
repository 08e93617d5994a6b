/**
 * Runs a topology as real nats-server processes on this machine, for learning, drills and measurements. A process is
 * recognised by its command line, never by a stored process id, so that neither a crash of stretchc nor a reused id
 * leads to the wrong process.
 */
@NullMarked
package io.stretchc.lab.process;

import org.jspecify.annotations.NullMarked;
