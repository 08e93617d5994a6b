package io.stretchc.compiler.compile;

import com.fasterxml.jackson.databind.node.MissingNode;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.topology.ConsumerSpec;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.platform.json.JsonText;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.SortedSet;

/**
 * Finds the values that must change for a consumer to match its declaration. Omitted keys follow the {@link
 * SettingTable}, as in {@link StreamEdit}.
 */
public final class ConsumerEdit {
    public static final String PAUSE_UNTIL = "pause_until";

    private static final String DELIVER_SUBJECT = "deliver_subject";
    private static final String MAX_ACK_PENDING = "max_ack_pending";
    public static final List<String> FILTERS = List.of("filter_subject", "filter_subjects");

    /** The {@code num_replicas} of a consumer that follows its stream. */
    public static final int AS_MANY_AS_STREAM = 0;

    private ConsumerEdit() {}

    /** Returns the change of a consumer's {@code num_replicas}. */
    public static StreamSettingChange scaling(int before, int after) {
        return new StreamSettingChange("num_replicas", String.valueOf(before), String.valueOf(after));
    }

    /**
     * Returns the changes, ordered by setting.
     *
     * @param config the current configuration of the consumer, as JSON
     * @param dropped the result of {@link #droppedSettings} for the stream; empty if the previous topology is unknown
     */
    public static List<StreamSettingChange> changes(
            String config, StreamSpec stream, ConsumerSpec consumer, Collection<String> dropped) {
        String prefix = prefixOf(consumer);
        List<String> ownDropped = dropped.stream()
                .filter(setting -> setting.startsWith(prefix))
                .map(setting -> setting.substring(prefix.length()))
                .toList();
        var targets = new SettingTargets(config, consumer.settings(), declaration(consumer), ownDropped);
        var defaults = new ConsumerDefaults(
                stream.config().settings().get(ConsumerLimits.SETTING),
                consumer.settings().toTree());
        for (ApiSetting setting : SettingTable.CONSUMER.settings()) {
            String name = setting.name();
            boolean isManaged = switch (setting.omitted()) {
                case RESET -> true;
                case KEEP -> targets.isManaged(name) || (name.equals(MAX_ACK_PENDING) && rejectsAckLimit(consumer));
                case MERGE -> false;
            };
            if (isManaged) {
                targets.setDeclaredOr(name, defaults.valueOf(setting));
            }
        }
        if (!ConsumerSpec.filtersOf(targets.current()::get).equals(consumer.filters())) {
            FILTERS.forEach(name -> targets.setDeclaredOr(name, MissingNode.getInstance()));
        }
        targets.setCommonTargets(SettingTable.CONSUMER);
        return ignoreRestoredStart(targets.changes(), config, consumer);
    }

    /** The start of a restored consumer is no reason to recreate it, if it was created with the declared one. */
    private static List<StreamSettingChange> ignoreRestoredStart(
            List<StreamSettingChange> changes, String config, ConsumerSpec consumer) {
        boolean hadDeclaredStart = OriginalStart.find(JsonText.parseOrMissing(config))
                .filter(original -> OriginalStart.SETTINGS.stream()
                        .allMatch(name -> ApiValues.areEquivalent(
                                name, original.path(name), consumer.settings().get(name))))
                .isPresent();
        List<StreamSettingChange> others = changes.stream()
                .filter(change -> !OriginalStart.SETTINGS.contains(change.setting()))
                .toList();
        return hadDeclaredStart && findImmutable(others).isEmpty() ? others : changes;
    }

    private static boolean rejectsAckLimit(ConsumerSpec consumer) {
        return consumer.isPush() && !consumer.settings().isSet("ack_policy");
    }

    /** Returns the changes between two declarations of a consumer, on the later declaration of its stream. */
    public static List<StreamSettingChange> between(
            ConsumerSpec before, StreamSpec stream, ConsumerSpec after, Collection<String> dropped) {
        return changes(configurationOf(before, stream), stream, after, dropped);
    }

    /** Returns the configuration of a consumer that was created from its declaration, as JSON. */
    public static String configurationOf(ConsumerSpec consumer, StreamSpec stream) {
        String created = declaration(consumer).toJson();
        return StreamEdit.apply(created, changes(created, stream, consumer, List.of()));
    }

    /** Returns the declared values as changes from an empty configuration. */
    public static List<StreamSettingChange> creation(ConsumerSpec consumer) {
        var targets = new SettingTargets("{}", consumer.settings(), declaration(consumer), List.of());
        SettingTable.CONSUMER.settings().stream()
                .filter(setting -> setting.type() != ApiSetting.Type.MAP)
                .forEach(setting ->
                        targets.set(setting.name(), targets.declared().get(setting.name())));
        targets.setCommonTargets(SettingTable.CONSUMER);
        return targets.changes();
    }

    /** Returns the changes that no update can make, so that the consumer must be deleted and created again. */
    public static List<StreamSettingChange> findImmutable(List<StreamSettingChange> changes) {
        return changes.stream().filter(ConsumerEdit::isImmutable).toList();
    }

    /** A push consumer can get another subject, but it cannot become a pull consumer or the other way round. */
    private static boolean isImmutable(StreamSettingChange change) {
        if (change.setting().equals(DELIVER_SUBJECT)) {
            return change.before().isEmpty() || change.after().isEmpty();
        }
        return SettingTable.CONSUMER
                .find(change.field())
                .filter(setting -> setting.update() == ApiSetting.Update.NEVER)
                .isPresent();
    }

    /**
     * Returns the settings of consumers that only the earlier declaration of a stream has, among those that an omitted
     * key would leave unchanged. Each has the form {@code consumers.NAME.SETTING}.
     */
    public static List<String> droppedSettings(StreamSpec before, StreamSpec after) {
        var dropped = new ArrayList<String>();
        for (ConsumerSpec consumer : after.presentConsumers()) {
            before.consumer(consumer.name()).ifPresent(earlier -> {
                SortedSet<String> settings = optionalSettings(earlier);
                settings.removeAll(optionalSettings(consumer));
                settings.forEach(setting -> dropped.add(prefixOf(consumer) + setting));
            });
        }
        return dropped;
    }

    private static String prefixOf(ConsumerSpec consumer) {
        return "consumers." + consumer.name() + ".";
    }

    private static SortedSet<String> optionalSettings(ConsumerSpec consumer) {
        return SettingTargets.optionalSettings(SettingTable.CONSUMER, consumer.settings(), declaration(consumer));
    }

    private static StreamSettings declaration(ConsumerSpec consumer) {
        return new StreamSettings(ConsumerRequests.configuration(consumer));
    }
}
