package io.stretchc.compiler.check;

import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.syntax.Diagnostics;
import java.util.regex.Pattern;

/** Finds the paths and subjects that are written for a shell or a command line, whereas nats-server takes them literally. */
final class LiteralRules {
    /** The places of the paths that a server reads. It expands only those of the credentials of leaf node remotes. */
    private static final Pattern SERVER_PATH = Pattern.compile(
            ".*/(defaults|(servers|arbiters|stand_ins)/\\d+)/(store_dir|extra/(log_?file|pid_?file|ports_file_dir|include))"
                    + "|.*/tls/(.*/)?(cert|key|ca)_file|.*/password/file|.*/remotes/\\d+/nkey_file"
                    + "|.*/operator/(include|extra/(operator|resolver/dir))");

    private static final Pattern SUBJECT = Pattern.compile(
            "/streams/\\d+/(subjects/\\d+|(consumers/\\d+|mirror|sources/\\d+)/(filter_subject|filter_subjects/\\d+))"
                    + "|.*/(default_)?permissions/(publish|subscribe)/(allow|deny)/\\d+");

    private static final Pattern SHELL_SYNTAX = Pattern.compile("^~|\\$[({]?[A-Za-z_]");

    private LiteralRules() {}

    static void check(String text, Path path, Diagnostics diagnostics) {
        if (SHELL_SYNTAX.matcher(text).find() && isAt(SERVER_PATH, path)) {
            diagnostics.add(Code.TP122, path, """
                    The path `%s` is used as it is written: nats-server expands neither `~` nor variables in it.

                    Write out the path.""", text);
        } else if (text.contains(",") && isAt(SUBJECT, path)) {
            diagnostics.add(Code.TP122, path, """
                    `%s` is one subject: a comma does not separate subjects.

                    Give each subject its own item of a list.""", text);
        }
    }

    private static boolean isAt(Pattern places, Path path) {
        return places.matcher(path.toString()).matches();
    }
}
