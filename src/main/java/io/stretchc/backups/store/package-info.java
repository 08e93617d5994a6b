/** Creates, finds, verifies and restores the backups of streams in a directory. */
@org.jspecify.annotations.NullMarked
package io.stretchc.backups.store;
