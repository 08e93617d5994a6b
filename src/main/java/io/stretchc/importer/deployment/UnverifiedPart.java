package io.stretchc.importer.deployment;

import io.stretchc.platform.text.Messages;

/**
 * A part of the input that may affect a server, but whose effect is unknown. A comparison cannot cover it.
 *
 * @param location a file, with a line if it is known
 * @param problem a clause without a full stop
 * @param fix a sentence
 */
public record UnverifiedPart(String location, String problem, String fix) {
    /** Returns the location, the problem and the fix on one line. */
    public String describe() {
        return Messages.sanitizeSentence(location) + ": " + problem + ". " + fix;
    }
}
