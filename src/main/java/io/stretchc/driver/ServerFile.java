package io.stretchc.driver;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.compiler.compile.CampaignBan;
import io.stretchc.compiler.compile.TagsLine;
import io.stretchc.compiler.files.FileChange;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.system.AtomicFile;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.run.Driver.Outcome;
import io.stretchc.recovery.steps.Action;
import io.stretchc.recovery.steps.RetagServer;
import io.stretchc.recovery.steps.Trait;
import io.stretchc.recovery.steps.UpgradeServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Edits the compiled configuration file of a server. Every change replaces the file atomically. */
public final class ServerFile {
    private ServerFile() {}

    static Outcome retag(Path file, RetagServer action) {
        return action.liftsBan() ? updateCampaignBan(file, action) : retag(file, action.server(), action.tags());
    }

    static Outcome retag(Path file, ServerName server, List<String> tags) {
        return edit(
                file,
                server,
                text -> TagsLine.withTags(text, tags),
                "Set the tags of server " + Messages.quote(server) + " in " + file + " to " + Messages.quoteAll(tags)
                        + ".");
    }

    /** Returns the failure for a configuration file that does not exist. */
    static Outcome.Failed missingFailure(Path file) {
        return failed("""
                    The configuration file %s does not exist. Generate it with `stretchc compile` (for a standby
                    server, `stretchc arbiter`), or pass its directory with `--out`. If the server is no longer in
                    the topology, create the plan with `--from OLD`.""", file);
    }

    /** Recreates the file of a server that is being removed, if {@code compile} has already deleted it. */
    static void recreateIfMissing(Path file, String formerText) {
        try {
            if (!Files.exists(file)) {
                Files.createDirectories(
                        Objects.requireNonNull(file.toAbsolutePath().getParent()));
                Files.writeString(file, formerText);
            }
        } catch (IOException e) {
            // The next step that reads the file reports that it is missing.
        }
    }

    /** Deletes the file of a removed server, unless it was edited in more than its tags and comments. */
    static void deleteIfUnedited(Path file, String formerText) {
        try {
            if (FileChange.hasSameSettings(withoutTags(Files.readString(file)), withoutTags(formerText))) {
                Files.delete(file);
            }
        } catch (IOException e) {
            // The file is missing or cannot be deleted. Either is harmless, since nothing reads it any more.
        }
    }

    static boolean changesFeatureFlag(Action action) {
        return action.is(Trait.COMPATIBLE_WITH_OLDER_SERVERS) || action.is(Trait.REMOVES_FEATURE_FLAG);
    }

    /** Adds or removes the feature flag of {@link UpgradeServer}, if the action does. */
    public static Outcome updateFeatureFlag(Path file, Action action) {
        if (!changesFeatureFlag(action)) {
            return new Outcome.Acted("");
        }
        return edit(
                file,
                Objects.requireNonNull(action.server()),
                text -> Optional.of(withFeatureFlagOf(action, text)),
                (action.is(Trait.REMOVES_FEATURE_FLAG)
                                ? "Removed the feature flag from "
                                : "Added the feature flag to ")
                        + file + ".");
    }

    /** Returns the configuration that a restart or an upgrade leaves, with or without the feature flag. */
    public static String withFeatureFlagOf(Action action, String text) {
        String line = "\n" + UpgradeServer.FLAG + "\n";
        if (action.is(Trait.REMOVES_FEATURE_FLAG)) {
            return text.replace(line, "\n");
        }
        return !changesFeatureFlag(action) || text.endsWith(line) ? text : text.stripTrailing() + line;
    }

    /** Gives the file of a stand-in the ban that the action sets, if it sets one. */
    public static Outcome updateCampaignBan(Path file, Action action) {
        return action.campaignBan().isEmpty()
                ? new Outcome.Acted("")
                : edit(
                        file,
                        Objects.requireNonNull(action.server()),
                        text -> Optional.of(withCampaignBanOf(action, text)),
                        "");
    }

    /** Returns the configuration with the ban that the action sets; unchanged if it sets none. */
    public static String withCampaignBanOf(Action action, String text) {
        return action.campaignBan()
                .map(groups -> CampaignBan.withBan(text, groups))
                .orElse(text);
    }

    private static String withoutTags(String text) {
        return TagsLine.withTags(text, List.of()).orElse(text);
    }

    private static Outcome edit(
            Path file, ServerName server, Function<String, Optional<String>> change, String successMessage) {
        try {
            String before = Files.readString(file);
            Optional<String> after = change.apply(before);
            if (after.isEmpty()) {
                return failed("""
                    Cannot set tags in %s, the configuration of server `%s`: it has no `server_tags` or
                    `server_name` line. Generate it again with `stretchc compile`.""", file, server);
            }
            if (!after.get().equals(before)) {
                AtomicFile.write(file, after.get());
            }
            return new Outcome.Acted(successMessage);
        } catch (IOException e) {
            return failed("""
                    Cannot update %s, the configuration of server `%s`. Check that the file exists and is
                    writable.""", file, server);
        }
    }

    @FormatMethod
    private static Outcome.Failed failed(@FormatString String message, @Nullable Object... values) {
        return new Outcome.Failed(Messages.format(message, values));
    }
}
