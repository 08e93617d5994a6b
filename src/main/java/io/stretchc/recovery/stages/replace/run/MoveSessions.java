package io.stretchc.recovery.stages.replace.run;

/** The two accounts of a move, and the way from the former one to the other. */
record MoveSessions(ReplacementSession former, ReplacementSession target, StreamTransfer transfer) {}
