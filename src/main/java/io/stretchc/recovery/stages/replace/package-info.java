/** Which streams must be replaced by a copy, whether they can be, and the forms that they take meanwhile. */
@NullMarked
package io.stretchc.recovery.stages.replace;

import org.jspecify.annotations.NullMarked;
