package io.stretchc.recovery.mirroring;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.mirroring.RequiredLimits;
import io.stretchc.compiler.mirroring.UnsupportedSetting;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.Refusal;
import io.stretchc.recovery.run.ApplyFailure;
import io.stretchc.recovery.steps.StreamId;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Stream;

/**
 * Finds what the standby cannot take over of the mirrored streams and their consumers: in their declarations, and in the
 * configurations that they have in the primary. {@code status} and the switchover both ask it.
 *
 * @param primary the site that accepts writes now
 */
record UnsupportedStreams(StageContext primary) {
    private static final UnsupportedSetting NO_ROOM_FOR_A_CONSUMER = new UnsupportedSetting(
            "max_consumers", "the limit of the stream or its account leaves no room for the consumer that reads it");

    /**
     * One setting.
     *
     * @param consumers those that have it; empty if the stream has it
     */
    record Finding(StreamId stream, List<String> consumers, UnsupportedSetting setting) {

        /** Returns a clause that does not name the stream. */
        String describe() {
            String owner = consumers.isEmpty() ? "the stream" : Messages.format("consumer %s", consumers);
            return Messages.format(
                    "the standby cannot take over `%s` of %s, because %s", setting.name(), owner, setting.cause());
        }
    }

    List<Finding> findAll() {
        return primary.declaredStreams().stream()
                .filter(StreamSpec::isMirrored)
                .flatMap(this::find)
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
        var id = StreamId.of(declared);
        return Stream.concat(
                ofStream.stream().map(setting -> new Finding(id, List.of(), setting)),
                ofConsumers.entrySet().stream()
                        .map(entry -> new Finding(id, List.copyOf(entry.getValue()), entry.getKey())));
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
    List<Refusal> findRefusals() {
        return findAll().stream()
                .map(finding -> Refusal.ofLiteral(
                        Refusal.Reason.PRECONDITION_UNMET,
                        """
                        Cannot switch over stream `%s`: %s.

                        %s, or set `mirroring: false` on the stream. To plan other changes first, set `primary: %s`.""",
                        finding.stream(),
                        finding.describe(),
                        finding.consumers().isEmpty()
                                ? "Change that setting"
                                : "Delete the consumer or create it with another value",
                        primary.site()))
                .toList();
    }

    /** Stops a switchover that has parked nothing yet. Applications may have changed something since it was planned. */
    void checkBeforeParking() throws ApplyFailure {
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
