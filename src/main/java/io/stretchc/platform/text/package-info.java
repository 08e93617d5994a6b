/** Formats messages for operators, and keeps secrets and control characters out of them. */
@NullMarked
package io.stretchc.platform.text;

import org.jspecify.annotations.NullMarked;
