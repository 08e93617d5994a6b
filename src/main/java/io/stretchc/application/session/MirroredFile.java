package io.stretchc.application.session;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.recovery.plan.Plan;
import java.nio.file.Path;

/**
 * A topology file with mirrored clusters.
 *
 * @param name the file as the user named it
 * @param hash the hash of its content
 */
public record MirroredFile(String name, String hash, MirroredTopology topology) {

    /** Returns the file as a plan records it: without its directory, which differs from machine to machine. */
    public Plan.Source source() {
        Path fileName = Path.of(name).getFileName();
        return new Plan.Source(fileName == null ? name : fileName.toString(), hash);
    }
}
