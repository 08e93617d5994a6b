/**
 * Helpers for the operating system: atomic and private files, bounded input, file digests, threads and shutdown hooks.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.platform.system;
