package io.stretchc.importer.deployment;

import io.stretchc.compiler.conf.ConfException;
import io.stretchc.platform.text.Messages;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The files that a deployed server sees, by their paths on its host or in its container. */
@FunctionalInterface
interface ServerFiles {
    /**
     * The content of such a file.
     *
     * @param origin where the user finds it: a path on this machine, or a deployment file followed by a key in it
     */
    record Content(String origin, String text) {}

    /** Returns the file at a normalized path, or null if its content is not available. */
    @Nullable
    Content find(String path) throws ConfException;

    /** Says where a file that was not found would come from, followed by a paragraph with the remedy. */
    default Optional<String> explainAbsence(String path) {
        return Optional.empty();
    }

    /** Returns a file of this machine, or null. */
    static @Nullable Content readLocal(String path, ReadContext context) throws ConfException {
        String text = UnknownText.isIn(path) ? null : context.files().read(path);
        return text == null ? null : new Content(path, text);
    }

    /** Returns a file of this machine that a deployment file names, or else a copy beside the deployment file. */
    static @Nullable Content readLocalOrCopy(String path, String deploymentFile, ReadContext context)
            throws ConfException {
        Content original = readLocal(path, context);
        if (original != null && !path.startsWith("/")) {
            return original;
        }
        String copyPath = FilePaths.directoryOf(deploymentFile) + FilePaths.nameOf(path);
        Content copy = readLocal(copyPath, context);
        String shown = UnknownText.display(path);
        if (original != null && copy != null && !original.text().equals(copy.text())) {
            context.addUnverified(
                    deploymentFile,
                    Messages.format("`%s` was read from this machine, but differs from `%s`", shown, copyPath),
                    "Remove the one that the server does not use.");
        }
        if (original == null && copy != null && !(path.startsWith("/") && context.claimCopy(copyPath, path))) {
            context.addUnverified(
                    deploymentFile,
                    Messages.format("`%s` was not found, so `%s` was read in its place", shown, copyPath),
                    "Copy the file to that path.");
        }
        return original == null ? copy : original;
    }
}
