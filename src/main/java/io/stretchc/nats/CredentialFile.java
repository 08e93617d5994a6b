package io.stretchc.nats;

import io.stretchc.language.diag.StretchcException;
import io.stretchc.platform.system.InputFile;
import io.stretchc.platform.text.Messages;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads small files with credentials. Error messages name the file, and never show its content. */
final class CredentialFile {
    private static final int MAX_BYTES = 1 << 20;
    private static final Pattern VARIABLE = Pattern.compile("\\$(?:\\{(\\w+)\\}|(\\w+))");

    private CredentialFile() {}

    static String read(String fileKind, String path) throws CredentialsException {
        try {
            return new String(InputFile.read(InputFile.path(path), MAX_BYTES), StandardCharsets.UTF_8);
        } catch (InputFile.UnreadableException e) {
            throw unreadable(fileKind, path, e.reason());
        }
    }

    static CredentialsException unreadable(String fileKind, String path, String reason) {
        return new CredentialsException(StretchcException.Kind.INVALID, describeUnusable(fileKind, path, reason));
    }

    static CredentialsException invalidPem(String fileKind, String path, Pem.Defect defect) {
        return new CredentialsException(
                StretchcException.Kind.INVALID, defect, describeUnusable(fileKind, path, defect.description()));
    }

    private static String describeUnusable(String fileKind, String path, String reason) {
        return "cannot use " + fileKind + " " + Messages.quote(path) + ": " + reason;
    }

    /** Replaces {@code ~} and variables in a path, as the {@code nats} CLI does. */
    static String expand(String path, Map<String, String> environment) {
        String text = VARIABLE.matcher(path)
                .replaceAll(r -> Matcher.quoteReplacement(
                        environment.getOrDefault(r.group(1) == null ? r.group(2) : r.group(1), "")));
        return text.startsWith("~") ? environment.getOrDefault("HOME", "~") + text.substring(1) : text;
    }
}
