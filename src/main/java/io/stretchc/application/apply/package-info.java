/**
 * The {@code apply} use case: everything around {@link io.stretchc.recovery.run.Engine}. It checks that a plan still
 * fits the cluster, obtains approval, and provides the connections, the driver and the journal file.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.application.apply;
