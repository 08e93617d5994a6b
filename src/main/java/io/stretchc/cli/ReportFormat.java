package io.stretchc.cli;

/**
 * The formats of {@code diff}, {@code drift} and {@code simulate}. The constants are spelled as the user types them.
 */
enum ReportFormat {
    text,
    markdown,
    json
}
