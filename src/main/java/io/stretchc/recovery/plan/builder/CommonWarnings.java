package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.DisplayedGaps;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSpec;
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
                Servers run mixed versions (%s), which is untested. The plan assumes the oldest. If possible,
                finish the upgrade first.""", context.census().versions());
        }
        if (context.hasSite() && context.sharesMetaGroup()) {
            warnAboutServersOfConnectedClusters();
        }
        warnAboutObservationGaps(
                Lists.concat(Lists.concat(context.allNamesInSite(), expectedToBeDown), findFormerMembers()));
        warnAboutMissingCredentials();
    }

    /** A server that the meta leader does not list, because it was removed or replaced, has nothing to inspect. */
    private List<ServerName> findFormerMembers() {
        return context.topology().sites().stream()
                .flatMap(site -> site.servers().stream())
                .map(ServerSpec::currentName)
                .filter(server -> !context.isRunning(server)
                        && context.hasMetaLeader()
                        && !context.snapshot().meta().mayHaveMember(server))
                .toList();
    }

    private void warnAboutMissingCredentials() {
        List<String> accounts = context.input().accountsWithoutCredentials().stream()
                .map(context.snapshot()::accountName)
                .sorted()
                .toList();
        if (accounts.isEmpty()) {
            return;
        }
        String unlisted = context.hasSite() && context.input().earlierSnapshot() == null
                ? " Streams and consumers there that have no surviving replica cannot be listed. To name"
                        + " them, pass a snapshot from before the loss with `--since`."
                : "";
        findings.warn(WarningKind.ACCOUNTS_WITHOUT_CREDENTIALS, """
                No credentials were found for %s [account|accounts] (%s), so this plan changes streams there
                only through the system account.%s""", accounts.size(), accounts, unlisted);
    }

    private void warnAboutOtherUnreachableServers(Collection<ServerName> expectedToBeDown) {
        List<ServerName> unreachable = Lists.without(context.unreachableOutsideSite(), expectedToBeDown);
        List<ServerName> members =
                unreachable.stream().filter(context::isMetaMember).toList();
        if (!members.isEmpty()) {
            findings.warn(WarningKind.OTHER_MEMBERS_UNREACHABLE, """
                %s [is|are] also unreachable, and this plan does not remove [it|them]. If possible, start
                [it|them] first.""", members);
        }
        List<ServerName> notJoined = Lists.without(unreachable, members);
        if (notJoined.isEmpty()) {
            return;
        }
        if (context.snapshot().meta().members().isEmpty()) {
            findings.warn(WarningKind.SERVERS_ASSUMED_NOT_JOINED, """
                This plan assumes that %s never joined the cluster: without a meta leader, only the number of
                peers is known. Check this before you approve. If a server did join, start it, or add it to
                `--lost` if it is permanently lost.""", notJoined);
        } else {
            findings.warn(WarningKind.SERVERS_NOT_JOINED, """
                %s [is|are] not in the meta group: new, or removed by an earlier failover. This plan does not add
                    [it|them]; `stretchc plan TOPOLOGY` does afterwards.""", notJoined);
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
                %s [is|are] not in this topology. If [it belongs|they belong] to a connected cluster, use that
                cluster's topology instead: this plan cannot see its streams or their data at risk.""", foreign);
        }
    }

    /**
     * No account can be listed without a meta leader. The operator cannot fix that, and a failover says what it means.
     * Missing credentials have their own warning.
     */
    private void warnAboutObservationGaps(List<ServerName> expectedToBeDown) {
        List<Gap> gaps = context.snapshot().gaps().stream()
                .filter(gap -> !gap.isRedaction() && !gap.isMissingCredentials())
                .filter(gap -> context.hasMetaLeader() || gap.kind() != Gap.Kind.ACCOUNT)
                .filter(gap -> gap.account()
                        .filter(account ->
                                context.input().accountsWithoutCredentials().contains(account))
                        .isEmpty())
                .filter(gap -> expectedToBeDown.stream().noneMatch(gap::isAboutServer))
                .toList();
        if (gaps.isEmpty()) {
            return;
        }
        List<String> lines = DisplayedGaps.describe(context.snapshot(), gaps);
        String others = lines.size() == 1 ? "" : "; and " + (lines.size() - 1) + " more";
        findings.warn(WarningKind.OBSERVATION_GAPS, """
                Part of the cluster could not be inspected, and is not covered by this plan (%s%s). Fix this,
                then create a new plan.""", lines.get(0), others);
    }
}
