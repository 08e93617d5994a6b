package io.stretchc.recovery.mirroring;

import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * One site of an observation, as a stage sees it.
 *
 * @param view the site, the roles to work towards, and the streams to leave alone
 */
record StageContext(MirroredTopology topology, SiteView view, MirroredState state) {

    SiteName site() {
        return view.site();
    }

    SiteName otherSite() {
        return topology.otherSite(site());
    }

    SiteRoles roles() {
        return Objects.requireNonNull(view.roles());
    }

    /** Returns the declared streams that the stage works on. */
    List<StreamSpec> declaredStreams() {
        Set<String> omitted = Set.copyOf(view.omittedStreams());
        return topology.source().streams().stream()
                .filter(stream -> !omitted.contains(stream.qualifiedName()))
                .toList();
    }

    Optional<SiteStream> here(StreamSpec stream) {
        return state.find(site(), StreamId.of(stream));
    }

    Optional<SiteStream> there(StreamSpec stream) {
        return state.find(otherSite(), StreamId.of(stream));
    }

    /** A mirror in this site, and the stream in the other site that it follows. */
    record Pair(SiteStream origin, SiteStream mirror) {
        boolean hasLeaders() {
            return origin.hasLeader() && mirror.hasLeader();
        }
    }

    List<Pair> mirrors() {
        return declaredStreams().stream()
                .flatMap(stream -> here(stream)
                        .filter(SiteStream::isMirror)
                        .flatMap(mirror -> there(stream)
                                .filter(origin -> !origin.isMirror())
                                .map(origin -> new Pair(origin, mirror)))
                        .stream())
                .toList();
    }

    /** Returns the streams that should be mirrors in this site, but are not. */
    List<SiteStream> formerOrigins() {
        return declaredStreams().stream()
                .filter(stream -> stream.isMirrored()
                        && there(stream).filter(other -> !other.isMirror()).isPresent())
                .flatMap(stream -> here(stream).stream())
                .filter(stream -> !stream.isMirror())
                .toList();
    }

    StreamChanges.Builder newChanges() {
        return new StreamChanges.Builder(topology.source());
    }
}
