package io.stretchc.recovery.codec;

/** A file is not a valid plan. The message is a clause for a sentence about that file. */
final class InvalidPlanException extends Exception {
    /** What is wrong with the file. */
    enum Defect {
        /** The file does not begin with the title of a plan. */
        NOT_A_PLAN,
        /** The file exceeds the size limit. */
        TOO_LARGE,
        /** A line cannot be read as text. */
        UNREADABLE_LINE,
        /** The content is not canonical YAML, or not that of a plan. */
        MALFORMED,
        /** The content does not match the id in the header. */
        EDITED
    }

    private final Defect defect;

    InvalidPlanException(Defect defect, String message) {
        super(message);
        this.defect = defect;
    }

    Defect defect() {
        return defect;
    }
}
