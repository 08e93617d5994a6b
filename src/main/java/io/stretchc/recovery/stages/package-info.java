/** Plans that have several stages, for one cluster and for mirrored ones. */
@NullMarked
package io.stretchc.recovery.stages;

import org.jspecify.annotations.NullMarked;
