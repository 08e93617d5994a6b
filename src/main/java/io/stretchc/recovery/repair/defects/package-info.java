/** The defects that stretchc repairs, one class each. {@link io.stretchc.recovery.repair.defects.Defects} lists them. */
@NullMarked
package io.stretchc.recovery.repair.defects;

import org.jspecify.annotations.NullMarked;
