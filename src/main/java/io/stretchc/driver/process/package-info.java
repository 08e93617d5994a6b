/** Starts, finds, signals and stops nats-server processes on this machine, for labs and the process driver. */
@NullMarked
package io.stretchc.driver.process;

import org.jspecify.annotations.NullMarked;
