package io.stretchc.cli.common;

import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Refuses a URL in place of a path. Java would take {@code s3://bucket} for the local directory {@code s3:/bucket}. */
public final class PathArguments {
    private static final Pattern PATH_LABEL = Pattern.compile("\\b(FILE|DIR|TOPOLOGY|PLAN|OLD|NEW|STORE|CONFIG)\\b");
    private static final List<String> DIRECTORY_VARIABLES = List.of("STRETCHC_STATE", "STRETCHC_CACHE");

    /**
     * Matches {@code scheme://} and {@code host:/}, and the forms of restic and rclone for object stores. Other colons
     * are legal, as in the time of a backup, in {@code git:REV:path} and after a drive letter.
     */
    private static final Pattern REMOTE_LOCATION =
            Pattern.compile("[^/]{2,}:/|(?i:s3|gs|gcs|b2|azure|swift|sftp|rest|rclone):");

    private PathArguments() {}

    /** Returns whether an option or parameter names a file or a directory, which its label in the help shows. */
    public static boolean isPath(ArgSpec argument) {
        return PATH_LABEL.matcher(argument.paramLabel()).find();
    }

    static void rejectUrls(ParseResult command, Map<String, String> environment) {
        for (ArgSpec argument : command.matchedArgs()) {
            Matcher label = PATH_LABEL.matcher(argument.paramLabel());
            if (label.find()) {
                String name = argument instanceof OptionSpec option ? option.longestName() : label.group();
                argument.originalStringValues().forEach(value -> rejectUrl(name, value));
            }
        }
        DIRECTORY_VARIABLES.forEach(name -> rejectUrl(name, environment.getOrDefault(name, "")));
    }

    /** The message leaves the URL out, because it may have a password. */
    private static void rejectUrl(String name, String value) {
        if (REMOTE_LOCATION.matcher(value).lookingAt()) {
            throw new UsageException("`" + name + "` must be a local path, not a URL\n\n"
                    + "Copy files to and from other machines with a tool such as restic or rclone. If this is a"
                    + " local path, begin it with `./`.");
        }
    }
}
