package io.stretchc.lab.binary;

import io.stretchc.language.diag.Fault;

/** A source does not have what was asked for. The message is the reason, in half a sentence. */
sealed class SourceFault extends Fault permits ChecksumFault {
    SourceFault(String reason) {
        super(Kind.UNREACHABLE, reason);
    }
}
