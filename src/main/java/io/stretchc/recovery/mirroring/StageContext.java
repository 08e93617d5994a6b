package io.stretchc.recovery.mirroring;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.GuardStream;
import io.stretchc.compiler.mirroring.MirroredTopology;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.compiler.mirroring.SiteView;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.topology.AccountName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.mirroring.state.MirroredState;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * One site of an observation, as a stage sees it.
 *
 * @param view the site, the roles to work towards, and the streams to leave alone
 */
public record StageContext(MirroredTopology topology, SiteView view, MirroredState state) {
    /** Adds the streams of applications to the topology. They then count as declared. */
    public StageContext {
        topology = new ApplicationStreams(topology, state).addToTopology();
    }

    public StageContext forOtherSite() {
        return new StageContext(topology, SiteView.of(otherSite(), roles()), state);
    }

    public SiteName site() {
        return view.site();
    }

    public SiteName otherSite() {
        return topology.otherSite(site());
    }

    public SiteRoles roles() {
        return Objects.requireNonNull(view.roles());
    }

    public boolean isStandby() {
        return !site().equals(roles().primary());
    }

    /** Returns the declared streams that the stage works on. A mirror that the topology declares itself has no role. */
    public List<StreamSpec> declaredStreams() {
        Set<String> omitted = Set.copyOf(view.omittedStreams());
        return topology.source().streams().stream()
                .filter(stream -> !omitted.contains(stream.qualifiedName()) && !isDeclaredExternalMirror(stream))
                .toList();
    }

    private static boolean isDeclaredExternalMirror(StreamSpec stream) {
        StreamSpec.Origin origin = stream.isMirrored() ? null : stream.config().mirror();
        return origin != null && !origin.isLocal();
    }

    /** Returns the declared streams that exist in this site. */
    public Stream<SiteStream> streamsHere() {
        return declaredStreams().stream().flatMap(declared -> here(declared).stream());
    }

    public boolean hasOpenStreams() {
        return streamsHere().anyMatch(SiteStream::acceptsWrites);
    }

    public boolean hasParkedStreams() {
        return streamsHere().anyMatch(SiteStream::isParked);
    }

    /** Returns whether a stream is still to be promoted, or was promoted and is still to be opened. */
    public boolean hasUnfinishedPromotions() {
        return streamsHere().anyMatch(stream -> stream.isMirror() || stream.awaitsOpening(roles().epoch()));
    }

    /** Returns whether a stream or consumer of this site has yet to take up the work of the primary. */
    public boolean isTakeoverUnfinished() {
        boolean isGuarded = topology.streamAccounts().stream()
                .anyMatch(account -> guardOf(account).isPresent());
        return isGuarded
                || declaredStreams().stream()
                        .anyMatch(declared -> here(declared)
                                .map(StageContext::isInactive)
                                .orElseGet(() -> there(declared)
                                        .filter(other -> !other.isMirror() && !StreamForms.isOfApplication(declared))
                                        .isPresent()));
    }

    private static boolean isInactive(SiteStream stream) {
        return stream.isMirror()
                || stream.isParked()
                || stream.consumers().stream().anyMatch(SiteConsumer::isPausedAsStandby);
    }

    /** Returns whether the stage belongs to a switchover that no site has recorded yet. */
    public boolean isUndecided() {
        return state.roles().filter(live -> live.epoch() < roles().epoch()).isPresent();
    }

    /** Returns the view for the plan of a standby. A mirror is created after its origin, and by a stage of its own. */
    public SiteView viewOfMirrors() {
        return viewWithout(
                declared -> here(declared).filter(SiteStream::isMirror).isEmpty());
    }

    /** Returns the view for the plan of a primary, which would open a mirror or a parked stream whatever the other site does. */
    public SiteView viewOfOpenStreams() {
        return viewWithout(declared -> here(declared)
                .filter(live -> live.isMirror() || live.isParked())
                .isPresent());
    }

    /** Returns the view that also omits these declared streams. */
    public SiteView viewWithout(Predicate<StreamSpec> isOmitted) {
        return view.omitting(Lists.concat(
                view.omittedStreams(),
                declaredStreams().stream()
                        .filter(isOmitted)
                        .map(StreamSpec::qualifiedName)
                        .toList()));
    }

    /** Returns the context with only some of its declared streams. */
    public StageContext narrowedTo(Predicate<StreamSpec> isKept) {
        return new StageContext(topology, viewWithout(isKept.negate()), state);
    }

    /** Returns the accounts with declared streams that have their {@link ControlBucket} in this site. */
    public List<String> accountsWithBucket() {
        return topology.streamAccounts().stream()
                .map(AccountName::text)
                .filter(account -> state.find(site(), new StreamId(account, ControlBucket.streamName(site())))
                        .isPresent())
                .toList();
    }

    public Optional<SiteStream> guardOf(AccountName account) {
        return state.find(site(), new StreamId(account.text(), GuardStream.name(site())));
    }

    public Optional<SiteStream> here(StreamSpec stream) {
        return state.find(site(), StreamId.of(stream));
    }

    public Optional<SiteStream> there(StreamSpec stream) {
        return state.find(otherSite(), StreamId.of(stream));
    }

    /** A mirror in this site, and the stream in the other site that it follows. */
    public record Pair(SiteStream origin, SiteStream mirror) {
        public boolean hasLeaders() {
            return origin.hasLeader() && mirror.hasLeader();
        }

        /** Returns the settings of the origin that only a new mirror can follow. */
        public List<String> findFixedDifferences() {
            JsonNode original = JsonText.parseOrMissing(origin.config());
            JsonNode copied = JsonText.parseOrMissing(mirror.config());
            var settings = new ArrayList<>(Stream.of(StreamRequest.REPLICAS, "storage", "persist_mode")
                    .filter(name -> !ApiValues.areEquivalent(name, original.path(name), copied.path(name)))
                    .toList());
            if (origin.hasInterestRetention() != copied.path("mirror").has("consumer")) {
                settings.add("retention");
            }
            return settings;
        }
    }

    public List<Pair> mirrors() {
        return declaredStreams().stream()
                .flatMap(stream -> here(stream)
                        .filter(SiteStream::isMirror)
                        .flatMap(mirror -> there(stream)
                                .filter(origin -> !origin.isMirror())
                                .map(origin -> new Pair(origin, mirror)))
                        .stream())
                .toList();
    }

    /** Returns the form of a mirror in this site. It has the limits of its origin, even if they are not the declared ones. */
    public StreamSpec mirrorOf(StreamSpec declared) {
        StreamSpec live = there(declared)
                .filter(SiteStream::acceptsWrites)
                .map(origin -> SettingOverrides.find(declared, origin, Optional.empty())
                        .ofLimits()
                        .applyTo(declared))
                .orElse(declared);
        return StreamForms.mirror(live, otherSite());
    }

    /** Returns the context with only the streams that applications have created. */
    public StageContext ofApplications() {
        return narrowedTo(StreamForms::isOfApplication);
    }

    /** Returns the streams that should be mirrors in this site, but are not, and those of applications that have no successor. */
    public List<SiteStream> formerOrigins() {
        return declaredStreams().stream()
                .filter(stream -> stream.isMirrored()
                        && there(stream)
                                .map(other -> !other.isMirror())
                                .orElseGet(() -> StreamForms.isOfApplication(stream)))
                .flatMap(stream -> here(stream).stream())
                .filter(stream -> !stream.isMirror())
                .toList();
    }

    /** Returns the streams that are to become mirrors, also if the other site has yet to promote its own. */
    public List<SiteStream> streamsToDemote() {
        return declaredStreams().stream()
                .filter(StreamSpec::isMirrored)
                .flatMap(stream -> here(stream).stream())
                .filter(stream -> !stream.isMirror())
                .toList();
    }

    public StreamChanges.Builder newChanges() {
        return new StreamChanges.Builder(topology.source());
    }
}
