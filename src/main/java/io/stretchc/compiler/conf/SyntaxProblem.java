package io.stretchc.compiler.conf;

import io.stretchc.language.diag.FailureReason;

/** Why a text is not a configuration that nats-server can parse. */
public enum SyntaxProblem implements FailureReason {
    /** Text follows the brace that closes the file. */
    TEXT_AFTER_END,
    /** Blocks or lists are nested beyond the limit. */
    NESTED_TOO_DEEP,
    /** A block has no closing brace. */
    UNCLOSED_BLOCK,
    /** The value of a top-level setting begins on a later line. */
    VALUE_ON_NEXT_LINE,
    /** A file or a block ends after the name of a setting. */
    SETTING_WITHOUT_VALUE,
    /** A separator stands where a setting must begin. */
    MISSING_NAME,
    /** Neither a separator nor a line break follows a value. */
    MISSING_SEPARATOR,
    /** An {@code include} names no file. */
    INCLUDE_WITHOUT_FILE,
    /** A file includes itself, directly or through others. */
    INCLUDE_CYCLE,
    /** A value is not UTF-8 text. */
    NOT_UTF8,
    /** A separator stands where a value must begin. */
    MISSING_VALUE,
    /** A value starts like a number or a date, and is neither. */
    MALFORMED_NUMBER,
    /** An environment variable refers to itself. */
    VARIABLE_CYCLE,
    /** A string has no closing quote or parenthesis. */
    UNCLOSED_TEXT,
    /** A backslash starts an escape that nats-server does not have. */
    UNKNOWN_ESCAPE,
    /** A list has no closing bracket. */
    UNCLOSED_LIST,
    /** The closing bracket of a list directly follows a number, and so is a part of that value. */
    BRACKET_AFTER_NUMBER
}
