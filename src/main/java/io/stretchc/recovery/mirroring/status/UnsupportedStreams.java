package io.stretchc.recovery.mirroring.status;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.mirroring.MirrorFeed;
import io.stretchc.compiler.mirroring.RequiredLimits;
import io.stretchc.compiler.mirroring.StreamForms;
import io.stretchc.compiler.mirroring.UnsupportedSetting;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.ApplicationStreams;
import io.stretchc.recovery.mirroring.StageContext;
import io.stretchc.recovery.mirroring.state.SiteConsumer;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds what the standby cannot take over of the mirrored streams and their consumers: in their declarations, and in the
 * configurations that they have in the primary. {@code status} and the switchover both ask it.
 *
 * @param primary the site that accepts writes now
 */
public record UnsupportedStreams(StageContext primary) {
    private static final UnsupportedSetting NO_ROOM_FOR_A_CONSUMER = new UnsupportedSetting(
            "max_consumers", "the limit of the stream or its account leaves no room for the consumer that reads it");
    private static final UnsupportedSetting EARLY_START = new UnsupportedSetting(
            "opt_start_time",
            "it receives messages from before that time, and nats-server cannot reset a consumer to those");
    private static final String ONLY_IN_ORIGIN = "its mirror has another value, which no update can change";

    /**
     * One setting.
     *
     * @param consumers those that have it; empty if the stream has it
     */
    public record Finding(StreamId stream, List<String> consumers, UnsupportedSetting setting) {

        /** Returns a clause that does not name the stream. */
        String describe() {
            String owner = consumers.isEmpty() ? "the stream" : Messages.format("consumer %s", consumers);
            return Messages.format(
                    "the standby cannot take over `%s` of %s, because %s", setting.name(), owner, setting.cause());
        }

        /** Returns what makes the stream supported, as a sentence without its full stop. */
        String describeRemedy() {
            if (setting.equals(EARLY_START)) {
                return "Run `checkpoint` once that time has passed and those messages are acknowledged, or delete the consumer";
            }
            if (setting.name().equals("deliver_policy")) {
                return """
                        Create the consumer again with `deliver_policy: by_start_sequence` and an `opt_start_seq` one above \
                        its acknowledgement floor, also in its application, or delete it""";
            }
            if (setting.cause().equals(ONLY_IN_ORIGIN)) {
                return "Declare the value that the primary has, and delete the mirror, which the next plan creates again";
            }
            return consumers.isEmpty() ? "Change that setting" : "Delete the consumer or create it with another value";
        }
    }

    public List<Finding> findAll() {
        var applications = new ApplicationStreams(primary.topology(), primary.state());
        Stream<Finding> ofApplications = applications.findIds().stream()
                .filter(id -> primary.state().find(primary.site(), id).isPresent())
                .flatMap(id ->
                        applications.findUnsupported(id).stream().map(setting -> new Finding(id, List.of(), setting)));
        return Stream.concat(
                        primary.declaredStreams().stream()
                                .filter(StreamSpec::isMirrored)
                                .flatMap(this::find),
                        ofApplications)
                .distinct()
                .toList();
    }

    private Stream<Finding> find(StreamSpec declared) {
        var ofStream = new LinkedHashSet<>(
                UnsupportedSetting.ofStream(declared.config().settings().toTree()));
        new RequiredLimits(primary.topology().source()).findEvicting(declared).ifPresent(ofStream::add);
        var configs = new ArrayList<Map.Entry<String, JsonNode>>();
        declared.presentConsumers()
                .forEach(consumer -> configs.add(
                        Map.entry(consumer.name(), consumer.settings().toTree())));
        primary.here(declared).filter(live -> !live.isMirror()).ifPresent(live -> {
            if (JsonText.parseOrMissing(live.config()) instanceof ObjectNode config) {
                ofStream.addAll(UnsupportedSetting.ofStream(config));
                if (live.hasLeader()) {
                    ofStream.addAll(findFixedDifferences(declared, config, ofStream));
                }
                if (live.acceptsWrites() && live.hasInterestRetention() != MirrorFeed.isNeededBy(declared)) {
                    ofStream.add(new UnsupportedSetting("retention", ONLY_IN_ORIGIN));
                }
                primary
                        .there(declared)
                        .filter(mirror ->
                                StreamForms.isOfApplication(declared) && mirror.isMirror() && live.acceptsWrites())
                        .stream()
                        .flatMap(mirror -> new StageContext.Pair(live, mirror).findFixedDifferences().stream())
                        .forEach(name -> ofStream.add(new UnsupportedSetting(name, ONLY_IN_ORIGIN)));
            }
            if (UnsupportedSetting.leavesNoConsumer(
                    primary.topology().source(),
                    declared.account(),
                    live.parsedConfig().maxConsumers(),
                    live.consumers().size())) {
                ofStream.add(NO_ROOM_FOR_A_CONSUMER);
            }
            live.consumers()
                    .forEach(consumer ->
                            configs.add(Map.entry(consumer.name(), JsonText.parseOrMissing(consumer.config()))));
        });
        var ofConsumers = new LinkedHashMap<UnsupportedSetting, SortedSet<String>>();
        configs.forEach(consumer -> UnsupportedSetting.ofConsumer(consumer.getValue())
                .forEach(setting -> ofConsumers
                        .computeIfAbsent(setting, key -> new TreeSet<>())
                        .add(consumer.getKey())));
        findEarlyStarts(declared)
                .forEach(name -> ofConsumers
                        .computeIfAbsent(EARLY_START, key -> new TreeSet<>())
                        .add(name));
        var id = StreamId.of(declared);
        return Stream.concat(
                ofStream.stream().map(setting -> new Finding(id, List.of(), setting)),
                ofConsumers.entrySet().stream()
                        .map(entry -> new Finding(id, List.copyOf(entry.getValue()), entry.getKey())));
    }

    /** Finds the settings that a promotion cannot carry over, because a stream gets them only when it is created. */
    private List<UnsupportedSetting> findFixedDifferences(
            StreamSpec declared, JsonNode origin, Set<UnsupportedSetting> known) {
        JsonNode mirror = primary.there(declared)
                .filter(live -> live.isMirror() && live.hasLeader())
                .map(live -> JsonText.parseOrMissing(live.config()))
                .orElseGet(() -> declared.config().settings().toTree());
        return SettingTable.STREAM.settings().stream()
                .filter(setting -> setting.update() == ApiSetting.Update.NEVER)
                .map(ApiSetting::name)
                .filter(name -> !StreamForms.ROLE_SETTINGS.contains(name)
                        && known.stream().noneMatch(other -> other.name().equals(name))
                        && !ApiValues.areEquivalent(name, origin.path(name), mirror.path(name)))
                .map(name -> new UnsupportedSetting(name, ONLY_IN_ORIGIN))
                .toList();
    }

    /** Once a start time has passed, the copy shows whether the last checkpoint found earlier messages unacknowledged. */
    private List<String> findEarlyStarts(StreamSpec declared) {
        return primary.here(declared).filter(live -> !live.isMirror()).stream()
                .flatMap(live -> live.consumers().stream())
                .filter(consumer -> consumer.startTime().isPresent())
                .filter(consumer -> consumer.startsAfter(primary.state().time())
                        || primary.there(declared)
                                .flatMap(mirror -> mirror.consumer(consumer.name()))
                                .filter(SiteConsumer::hasReplacedDeliverPolicy)
                                .isPresent())
                .map(SiteConsumer::name)
                .toList();
    }

    /** Returns the warnings of {@code status}. */
    List<MirroringProblem> findProblems() {
        return findAll().stream()
                .map(finding -> MirroringProblem.ofStream(
                        MirroringProblem.Kind.UNSUPPORTED,
                        finding.stream(),
                        Messages.format(
                                "The stream is not protected, and a switchover is refused: %s.", finding.describe())))
                .toList();
    }

    /** Returns the reasons why no switchover can be planned. */
    public List<Refusal> findRefusals() {
        return findAll().stream()
                .map(finding -> Refusal.ofLiteral(
                        Refusal.Reason.PRECONDITION_UNMET,
                        """
                        Cannot switch over stream `%s`: %s.

                        %s, or declare the stream with `mirroring: false`. To plan other changes first, set `primary: %s`.""",
                        finding.stream(),
                        finding.describe(),
                        finding.describeRemedy(),
                        primary.site()))
                .toList();
    }

    /** Stops a switchover that has parked nothing yet. Applications may have changed something since it was planned. */
    public void checkBeforeParking() throws ApplyFailure {
        if (!primary.isUndecided() || primary.hasParkedStreams()) {
            return;
        }
        List<String> obstacles = findAll().stream()
                .map(finding -> Messages.format("`%s`: %s", finding.stream(), finding.describe()))
                .toList();
        if (!obstacles.isEmpty()) {
            throw ApplyFailure.refused(
                    ApplyFailure.Reason.UNMIRRORED_MESSAGES, """
                    cannot switch over: mirroring does not support a setting in site `%s`

                    No stream was parked. The settings:%s
                    Create a new plan, which says what to do.""", primary.site(), ApplyFailure.formatList(obstacles));
        }
    }
}
