@NullMarked
package io.stretchc.recovery.plan.diagnosis;

import org.jspecify.annotations.NullMarked;
