/**
 * Works out which configuration each server runs, and from that, which servers must reload, restart or leave. The result
 * is a scenario; its steps are planned in {@code recovery.plan}. It reads no files: the caller supplies the previous
 * configuration.
 */
@NullMarked
package io.stretchc.change.baseline;

import org.jspecify.annotations.NullMarked;
