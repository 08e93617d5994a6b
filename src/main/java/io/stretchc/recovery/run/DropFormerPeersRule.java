package io.stretchc.recovery.run;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ConsumerState;
import io.stretchc.cluster.snapshot.EnlargedGroup;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.journal.RepairKind;
import io.stretchc.recovery.steps.Step;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;

/**
 * Sends the unchanged configuration of each stream or consumer with an {@linkplain EnlargedGroup enlarged Raft group}.
 * Every member then takes the assigned peers again, also without a leader (2.12.15, 2.14.11).
 */
final class DropFormerPeersRule extends FinalRepairRule<DropFormerPeersRule.Group> {
    record Group(StreamId stream, EnlargedGroup group) {
        String path() {
            return group.isOfStream() ? stream.path() : stream.path() + "/" + group.consumer();
        }
    }

    DropFormerPeersRule(ApplySession session, Step verification) {
        super(session, verification, RepairKind.RESEND_STREAM_CONFIG);
    }

    @Override
    List<Group> findDamage(ClusterSnapshot snapshot) throws QueryFault {
        return session.setup.cluster().withEnlargedGroups(snapshot).streams().stream()
                .flatMap(stream ->
                        stream.live().enlargedGroups().stream().map(group -> new Group(StreamId.of(stream), group)))
                .toList();
    }

    @Override
    void repair(Group item, ClusterSnapshot snapshot) throws QueryFault {
        StreamId stream = item.stream();
        if (session.setup.cluster().account(stream.account()).isEmpty()) {
            return;
        }
        var api = new JetStreamApi(session.setup.cluster());
        if (item.group().isOfStream()) {
            new StreamUpdater(api, snapshot)
                    .resend(stream, response -> {})
                    .orElseThrow()
                    .make();
            return;
        }
        Optional<ConsumerState> consumer =
                stream.in(snapshot).flatMap(state -> state.consumer(item.group().consumer()));
        if (consumer.isPresent()) {
            resend(api, stream, consumer.get());
        }
    }

    /** A consumer without a leader does not report its configuration, so that of its replicas is used. */
    private static void resend(JetStreamApi api, StreamId stream, ConsumerState consumer) throws QueryFault {
        String path = stream.name() + "." + consumer.name();
        JsonNode config = consumer.live() == null
                ? JsonText.parseOrMissing(consumer.json())
                : api.request(stream.account(), "$JS.API.CONSUMER.INFO." + path, "")
                        .reply()
                        .tree()
                        .path("config");
        if (config.isObject()) {
            ObjectNode request = JsonNodeFactory.instance
                    .objectNode()
                    .put("stream_name", stream.name())
                    .put("action", "update");
            request.set("config", config);
            api.request(stream.account(), "$JS.API.CONSUMER.CREATE." + path, JsonText.toLine(request));
        }
    }

    @Override
    String describe(List<Group> items) {
        return Messages.format(
                "Fault tolerance is reduced: %s still [counts|count] a former peer.",
                items.stream().map(Group::path).toList());
    }

    @Override
    String describeRepair() {
        return "Resending the configuration, which drops that peer.";
    }

    @Override
    String describeRemedy() {
        return "Any update by the owner drops it, and so does the next plan if a replica can move.";
    }
}
