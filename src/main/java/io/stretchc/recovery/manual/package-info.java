/** The commands and instructions with which an operator performs steps without {@code apply}. */
@NullMarked
package io.stretchc.recovery.manual;

import org.jspecify.annotations.NullMarked;
