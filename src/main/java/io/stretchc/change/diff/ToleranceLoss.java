package io.stretchc.change.diff;

import io.stretchc.change.survival.GroupOutcome;
import io.stretchc.language.topology.SiteName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.text.Messages;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.stream.Collectors;

/** A failure that does more harm to a Raft group after a change than before it. */
public record ToleranceLoss(Failure failure, GroupOutcome before, GroupOutcome after) {
    /** What fails. */
    public sealed interface Failure {
        /** Returns the failure in words. */
        String title();

        /** Returns a text that identifies the failure, and that does not change with the wording. */
        String key();
    }

    /** The loss of a site. */
    public record OfSite(SiteName site) implements Failure {
        @Override
        public String title() {
            return "site " + Messages.quote(site);
        }

        @Override
        public String key() {
            return "site:" + site;
        }
    }

    /** The loss of a number of the group's own servers. */
    public record OfServers(int count) implements Failure {
        @Override
        public String title() {
            return count == 1 ? "a single server" : count + " servers";
        }

        @Override
        public String key() {
            return "servers:" + count;
        }
    }

    /** Returns one sentence for each pair of outcomes. */
    static String describe(List<ToleranceLoss> losses) {
        return losses.stream()
                .collect(Collectors.groupingBy(
                        ToleranceLoss::describeHarm,
                        LinkedHashMap::new,
                        Collectors.mapping(loss -> loss.failure().title(), Collectors.toList())))
                .entrySet()
                .stream()
                .map(entry -> "The loss of " + joinAlternatives(entry.getValue()) + " " + entry.getKey() + ".")
                .collect(Collectors.joining(" "));
    }

    static List<String> facts(List<ToleranceLoss> losses) {
        return losses.stream()
                .map(loss -> loss.failure().key() + "=" + JsonResult.word(loss.after()))
                .toList();
    }

    private static String joinAlternatives(List<String> titles) {
        int last = titles.size() - 1;
        return last == 0 ? titles.get(0) : String.join(", ", titles.subList(0, last)) + " or " + titles.get(last);
    }

    private String describeHarm() {
        if (after != GroupOutcome.LOST) {
            return "can now cause a loss of quorum. Before this change, the quorum would have survived";
        }
        return "can now destroy all replicas. Before this change, "
                + (before == GroupOutcome.SURVIVES
                        ? "a quorum of them would have survived"
                        : "at least one would have survived");
    }
}
