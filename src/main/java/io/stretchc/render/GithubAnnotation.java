package io.stretchc.render;

import io.stretchc.language.diag.Severity;

/**
 * A GitHub workflow command, which GitHub shows as an annotation of a line.
 *
 * @param position the properties that locate it in the file, such as {@code line=3,col=1}
 */
public record GithubAnnotation(Severity severity, String file, String position, String title, String message) {
    /** Returns the command with its line break. */
    public String render() {
        String command = severity == Severity.HINT ? "notice" : severity.toString();
        return "::" + command + " file=" + escapeProperty(file) + "," + position + ",title=" + escapeProperty(title)
                + "::" + escapeMessage(message) + "\n";
    }

    private static String escapeMessage(String text) {
        return text.replace("%", "%25").replace("\r", "%0D").replace("\n", "%0A");
    }

    private static String escapeProperty(String text) {
        return escapeMessage(text).replace(":", "%3A").replace(",", "%2C");
    }
}
