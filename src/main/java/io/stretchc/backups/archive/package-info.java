/** Verifies the stream archives that nats-server writes, without a server. */
@org.jspecify.annotations.NullMarked
package io.stretchc.backups.archive;
