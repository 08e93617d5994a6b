package io.stretchc.recovery.plan.warning;

import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;

/** Warnings about the clusters of a super-cluster that are offline, or return. */
public sealed interface SuperClusterWarning extends PlanWarning {

    /**
     * Whole clusters stay away.
     *
     * @param mayBeIncomplete whether the meta leader could not list the streams of all accounts
     */
    record StreamsOffline(String clusters, List<StreamId> streams, boolean mayBeIncomplete)
            implements SuperClusterWarning {
        @Override
        public String text() {
            String offline = streams.isEmpty() ? "" : " " + Messages.format("Offline until then: %s.", streams);
            String others = mayBeIncomplete
                    ? " Its other streams are offline too; only a meta leader lists them, and only to their own accounts."
                    : "";
            return "No server of " + clusters
                    + " is up. They stay peers of the meta group, and a later plan starts them" + " with their stores."
                    + offline + others;
        }
    }

    record StreamsResume(List<StreamId> streams) implements SuperClusterWarning {
        @Override
        public String text() {
            return Messages.format(
                    "%s [resumes|resume] with the messages in the stores of the returning servers.", streams);
        }
    }

    record ParkedStreamsReturn(List<StreamId> streams) implements SuperClusterWarning {
        @Override
        public String text() {
            return Messages.format("""
                    %s [was|were] replaced, and [returns|return] parked, with all messages. For a few seconds, [it|they]
                    can also store new messages. Read those that the replacement lacks before you delete [it|them].""", streams);
        }
    }
}
