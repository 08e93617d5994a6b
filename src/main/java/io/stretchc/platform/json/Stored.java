package io.stretchc.platform.json;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Constraints on how a record component is stored. Its key is declared with {@code @JsonProperty}; a duration that is
 * not in seconds has a key that ends in {@code _ms} or {@code _ns}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Stored {

    /** Whether the key is omitted when the value is null, empty, zero or false. */
    boolean optional() default false;

    /** Whether a plan or journal may have an empty text, an empty list or zero here. */
    boolean mayBeEmpty() default false;

    /** Whether the string holds a JSON object, which is stored as an object. */
    boolean isRawJson() default false;

    /** Whether the value changes during normal operation, and is therefore left out of fingerprints. */
    boolean isVolatile() default false;

    /** A prefix that the text has in files only. */
    String prefix() default "";

    /** A regular expression for the text after its prefix, or for each text of a list; empty to allow anything. */
    String pattern() default "";
}
