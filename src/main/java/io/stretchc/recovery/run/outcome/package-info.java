/**
 * Checks what a reload, a restart or an upgrade has done to a server. Start with {@code OutcomeCheck}. If the server was
 * harmed, {@code HarmRecovery} has the driver restore it.
 */
@NullMarked
package io.stretchc.recovery.run.outcome;

import org.jspecify.annotations.NullMarked;
