package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.plan.WarningKind;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import java.util.Collection;
import java.util.List;

/** The warnings that depend only on the snapshot and apply to any plan: what is unreachable, unknown or untested. */
final class CommonWarnings {
    private final PlanningContext context;
    private final PlanFindings findings;

    CommonWarnings(PlanningContext context, PlanFindings findings) {
        this.context = context;
        this.findings = findings;
    }

    /**
     * Adds all warnings that apply.
     *
     * @param expectedToBeDown the servers, besides those of the site, that the plan is about or starts
     */
    void addAll(Collection<ServerName> expectedToBeDown) {
        if (context.hasSite()) {
            warnAboutOtherUnreachableServers(expectedToBeDown);
        }
        if (context.census().hasMixedVersions()) {
            findings.warn(WarningKind.MIXED_VERSIONS, """
                    The servers run %s; the plan is for the oldest. Plans for mixed releases were not
                    tested.""", context.census().versions());
        }
        if (context.hasSite() && context.sharesMetaGroup()) {
            warnAboutServersOfConnectedClusters();
        }
        warnAboutObservationGaps(Lists.concat(context.allNamesInSite(), expectedToBeDown));
        if (!context.hasMetaLeader() && context.isMembershipKnown()) {
            findings.addWarning(
                    WarningKind.STREAMS_UNLISTED,
                    "Without a meta leader, no server lists streams without a copy on a survivor: those that the"
                            + " topology does not declare are not in this plan.");
        }
    }

    private void warnAboutOtherUnreachableServers(Collection<ServerName> expectedToBeDown) {
        List<ServerName> unreachable = Lists.without(context.unreachableOutsideSite(), expectedToBeDown);
        List<ServerName> members =
                unreachable.stream().filter(context::isMetaMember).toList();
        if (!members.isEmpty()) {
            findings.warn(WarningKind.OTHER_MEMBERS_UNREACHABLE, """
                    Other servers do not answer either: %s. The plan does not remove them. Start them first if you can.""", members);
        }
        List<ServerName> notJoined = Lists.without(unreachable, members);
        if (notJoined.isEmpty()) {
            return;
        }
        if (context.snapshot().meta().members().isEmpty()) {
            findings.warn(WarningKind.SERVERS_ASSUMED_NOT_JOINED, """
                    Without a meta leader, only the number of members is known. It suggests that %s never joined. Make sure of
                    that before you approve this plan. If a server did join, start it first, or name it with `--lost` too if it is
                    gone for good.""", notJoined);
        } else {
            findings.warn(WarningKind.SERVERS_NOT_JOINED, """
                    The meta group does not count %s. Start new servers when this plan is done, with `stretchc plan
                    converge`.""", notJoined);
        }
    }

    private void warnAboutServersOfConnectedClusters() {
        List<ServerName> inTopologyFile = context.topology().sites().stream()
                .flatMap(site -> site.servers().stream())
                .map(ServerSpec::currentName)
                .toList();
        List<ServerName> foreign = Lists.without(context.declaredVotersInSite(), inTopologyFile);
        if (!foreign.isEmpty()) {
            findings.warn(WarningKind.CONNECTED_CLUSTER_UNSEEN, """
                    The topology does not have %s. If [it belongs|they belong] to a connected cluster, plan with the topology of that
                    cluster: nobody here sees its streams, and what they would lose.""", foreign);
        }
    }

    private void warnAboutObservationGaps(List<ServerName> expectedToBeDown) {
        List<Gap> gaps = context.snapshot().gaps().stream()
                .filter(gap -> expectedToBeDown.stream().noneMatch(gap::isAboutServer))
                .toList();
        if (gaps.isEmpty()) {
            return;
        }
        String count = gaps.size() == 1 ? "a gap" : gaps.size() + " gaps";
        String introduction = gaps.size() == 1 ? "It is" : "The first";
        Gap first = gaps.get(0);
        findings.warn(
                WarningKind.OBSERVATION_GAPS,
                """
                    The snapshot has %s, and the plan does not cover what was not seen. If you can mend that, do so, and make the
                    plan again. %s: %s""",
                count,
                introduction,
                Messages.sanitizeSentence(first.subject() + ": " + first.reason()));
    }
}
