package io.stretchc.change.diff;

import io.stretchc.platform.text.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/** Hides the passwords and tokens of a command line. An argument may itself be a script for a shell. */
final class CommandRedaction {
    static final String HIDDEN = "(not shown)";

    private static final String SECRET_NAME =
            "(?:password|passwd|pass|passphrase|token|secret|seed|(?:api|access|secret)[_-]?key)";

    /** What is followed by a secret as the next word. */
    private static final String SECRET_OPTION =
            "(?:(?<![\\w-])-[\\w-]{0,40}" + SECRET_NAME + "|sshpass -p|\\bBearer|\\bBasic)";

    private static final Pattern ENDS_WITH_SECRET_OPTION = Pattern.compile("(?i)" + SECRET_OPTION + "$");
    private static final Pattern ENDS_WITH_USER_OPTION = Pattern.compile("(?:^| )(?:-u|--user)$");

    /** Group 1 is what introduces the secret. */
    private static final Pattern INLINE_SECRET = Pattern.compile("(?i)(" + SECRET_OPTION + "\\s+|" + SECRET_NAME
            + "[\"']?[=:]\\s*|sshpass -p|(?<!\\S)(?:-u|--user)[ =][^\\s:]+:)(?:'[^']*'|\"[^\"]*\"|\\S+)");

    private CommandRedaction() {}

    static List<String> redact(List<String> command) {
        var redacted = new ArrayList<String>();
        for (int i = 0; i < command.size(); i++) {
            String preceding = String.join(" ", command.subList(Math.max(0, i - 2), i));
            redacted.add(redactArgument(command.get(i), preceding));
        }
        return redacted;
    }

    private static String redactArgument(String argument, String preceding) {
        boolean isUserAndPassword = ENDS_WITH_USER_OPTION.matcher(preceding).find() && argument.contains(":");
        boolean isAttachedPassword = preceding.endsWith("sshpass") && argument.matches("-p.+");
        if (isUserAndPassword
                || isAttachedPassword
                || ENDS_WITH_SECRET_OPTION.matcher(preceding).find()
                || Secrets.looksLikeSecret(argument)) {
            return HIDDEN;
        }
        return INLINE_SECRET.matcher(argument).replaceAll("$1" + HIDDEN);
    }
}
