/**
 * Plans that undo a failover: a site rejoins with its data (return) or empty (restore), removed servers rejoin
 * (readmit), and streams and leaders move back to their declared placement (home).
 */
@NullMarked
package io.stretchc.recovery.plan.failback;

import org.jspecify.annotations.NullMarked;
