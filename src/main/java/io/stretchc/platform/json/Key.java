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
public @interface Key {

    /** Whether the key is left out when there is no value, or it is zero or false. */
    boolean optional() default false;

    /** Whether the text or list may be empty, or the number zero. A text that may be missing is empty when it is. */
    boolean mayBeEmpty() default false;

    /** Whether the text is an object of JSON, which is written as such. */
    boolean json() default false;

    /** Whether the value changes by itself, so that it does not count when two records are compared. */
    boolean passing() default false;

    /** The prefix of the text in files. */
    String prefix() default "";

    /** An expression for a text after its prefix, or for each text of a list; empty where it may be anything. */
    String pattern() default "";
}
