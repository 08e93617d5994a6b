/** What every run of stages journals and reports. */
@NullMarked
package io.stretchc.recovery.stages.run;

import org.jspecify.annotations.NullMarked;
