/**
 * The input and output around planning: reads topologies, snapshots and backups, calls the planners in {@code
 * recovery.plan} and {@code change.baseline}, and prints or writes their results.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.application.plan;
