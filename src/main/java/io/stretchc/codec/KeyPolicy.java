package io.stretchc.codec;

/** How a file format stores values that are absent or empty. */
public enum KeyPolicy {
    /**
     * For plans and journals. Every key is written: a null text as an empty one, and a null enum value as {@code none}.
     * Other texts and lists must not be empty, and counts not zero, unless their field allows it.
     */
    EXPLICIT,

    /** For snapshots, ledgers, backups and labs. The key of a null is left out, and any text or list may be empty. */
    SPARSE;

    /** Returns whether the key of the field may be missing from a file. */
    public boolean mayOmit(StoredField field) {
        return field.optional() || (field.nullable() && this == SPARSE);
    }

    /** Returns whether null is stored as a placeholder, because the key is always written. */
    public boolean hasNullPlaceholder(StoredField field) {
        return field.nullable() && !mayOmit(field);
    }

    /** Returns whether the field may hold an empty text, an empty list or the count zero. */
    public boolean allowsEmpty(StoredField field) {
        return this == SPARSE || field.mayBeEmpty() || hasNullPlaceholder(field);
    }
}
