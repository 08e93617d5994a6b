/** The manifest of a stream's backup, and the names of its directory and its archive. */
@org.jspecify.annotations.NullMarked
package io.stretchc.backups.manifest;
