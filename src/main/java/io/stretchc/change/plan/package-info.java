/**
 * Plans a change of the topology. It works out which configuration each server runs, compares that with the topology,
 * and passes the servers to reload, restart and remove to the planner. It reads no files: the caller supplies the
 * previous configuration.
 */
@NullMarked
package io.stretchc.change.plan;

import org.jspecify.annotations.NullMarked;
