package io.stretchc.recovery.mirroring;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.compiler.mirroring.RequiredLimits;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.mirroring.state.SiteStream;
import io.stretchc.recovery.steps.Backup;
import io.stretchc.recovery.steps.ConsumerAction;
import io.stretchc.recovery.steps.DeleteStream;
import io.stretchc.recovery.steps.StreamAction;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Changes of streams and consumers in one site, for one run of the engine.
 *
 * @param forms the forms that the changed and created streams are to have
 * @param waitingFor what keeps further changes from being made now, as clauses
 */
public record StreamChanges(List<StreamAction> actions, Map<StreamId, StreamSpec> forms, List<String> waitingFor) {

    /** Returns the forms, as a topology would declare them. */
    public List<StreamSpec> declarations() {
        return List.copyOf(forms.values());
    }

    /** Returns the changes of all other streams. */
    public StreamChanges without(Set<StreamId> streams) {
        return new StreamChanges(
                actions.stream()
                        .filter(action -> !streams.contains(action.stream()))
                        .toList(),
                forms,
                waitingFor);
    }

    /** Returns the form that a changed or created stream is to have. */
    public StreamSpec declarationOf(StreamId stream) {
        return Objects.requireNonNull(forms.get(stream));
    }

    /** Returns the configuration with which a stream is restored as a mirror, given the one in its backup. */
    public String restoredConfig(StreamId stream, String savedConfig) {
        return StreamEdit.apply(
                savedConfig, StreamEdit.changes(savedConfig, declarationOf(stream), RoleChanges.PROMOTION_SETTINGS));
    }

    /** Collects changes. The engine runs those of one stream in order, and different streams at the same time. */
    public static final class Builder {
        private final Topology topology;
        private final List<StreamAction> streamActions = new ArrayList<>();
        private final List<StreamAction> consumerActions = new ArrayList<>();
        private final Map<StreamId, StreamSpec> forms = new LinkedHashMap<>();
        private final List<String> waitingFor = new ArrayList<>();

        Builder(Topology topology) {
            this.topology = topology;
        }

        public void create(StreamSpec stream) {
            forms.put(StreamId.of(stream), new RequiredLimits(topology).addTo(stream));
            streamActions.add(new StreamAction.CreateStream(
                    StreamId.of(stream), stream.replicas(), topology.placementTags(stream)));
        }

        public void restore(StreamSpec stream, Backup backup) {
            forms.put(StreamId.of(stream), new RequiredLimits(topology).addTo(stream));
            streamActions.add(new StreamAction.RestoreStream(
                    StreamId.of(stream), stream.replicas(), topology.placementTags(stream), backup));
        }

        public void delete(SiteStream stream) {
            streamActions.add(new DeleteStream(stream.id(), List.of()));
        }

        /** Moves the leader if it lacks messages that a follower is known to have. Returns whether it does. */
        @CanIgnoreReturnValue
        public boolean replaceIncompleteLeader(SiteStream stream) {
            List<ServerName> successors = stream.stored().betterLeaders();
            if (!successors.isEmpty()) {
                streamActions.add(new StreamAction.MoveStreamLeader(stream.id(), successors));
            }
            return !successors.isEmpty();
        }

        /** Gives these settings the values of the wanted form, or removes them. All others stay as they are. */
        public void edit(SiteStream stream, StreamSpec form, List<String> settings) {
            StreamSpec wanted = new RequiredLimits(topology).addTo(form);
            List<StreamSettingChange> changes = StreamEdit.changes(stream.config(), wanted, settings).stream()
                    .filter(change -> settings.contains(change.setting()))
                    .toList();
            if (!changes.isEmpty()) {
                forms.put(stream.id(), wanted);
                streamActions.add(StreamAction.EditStream.of(stream.id(), changes));
            }
        }

        /** Adds an update of a consumer, unless it has this configuration. */
        public void edit(StreamId stream, SiteConsumer consumer, String config) {
            List<StreamSettingChange> changes = StreamSettingChange.between(consumer.config(), config);
            if (!changes.isEmpty()) {
                add(new ConsumerAction.EditConsumer(stream, consumer.name(), changes));
            }
        }

        public void add(ConsumerAction action) {
            consumerActions.add(action);
        }

        /** Returns whether the stream has a leader, and otherwise notes that the changes wait for one. */
        public boolean requireLeader(SiteName site, SiteStream stream) {
            if (!stream.hasLeader()) {
                waitFor(Messages.format("stream `%s` has no leader in site `%s`", stream.id(), site));
            }
            return stream.hasLeader();
        }

        public void waitFor(String obstacle) {
            waitingFor.add(obstacle);
        }

        /** Streams come first: writes stop and resume before the consumers follow. */
        public StreamChanges build() {
            List<StreamAction> byPhase = streamActions.stream()
                    .sorted(Comparator.comparing(StreamAction::phase))
                    .toList();
            return new StreamChanges(
                    Stream.concat(byPhase.stream(), consumerActions.stream()).toList(),
                    new LinkedHashMap<>(forms),
                    List.copyOf(waitingFor));
        }
    }
}
