package io.stretchc.cli.common;

/**
 * The formats of {@code diff}, {@code drift} and {@code simulate}. The constants are spelled as the user types them.
 */
public enum ReportFormat {
    text,
    markdown,
    json
}
