/**
 * What one server serves, and whether it still does after a reload, a restart or an upgrade. The comparison knows no
 * setting and no version: it finds the harm of a change, whatever its cause.
 */
@NullMarked
package io.stretchc.cluster.served;

import org.jspecify.annotations.NullMarked;
