package io.stretchc.recovery.plan.builder;

import io.stretchc.cluster.snapshot.DisplayedGaps;
import io.stretchc.cluster.snapshot.Gap;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerSpec;
import io.stretchc.recovery.plan.context.Lists;
import io.stretchc.recovery.plan.context.PlanningContext;
import io.stretchc.recovery.plan.warning.ObservationWarning;
import io.stretchc.recovery.plan.warning.VersionWarning;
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
            findings.warn(new VersionWarning.MixedVersions(
                    List.copyOf(context.census().versions())));
        }
        if (context.hasSite() && context.sharesMetaGroup()) {
            warnAboutServersOfConnectedClusters();
        }
        warnAboutObservationGaps(Lists.concat(
                Lists.concat(context.allNamesInSite(), expectedToBeDown),
                Lists.concat(findFormerMembers(), context.offlineClusters().servers())));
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
        boolean needsEarlierSnapshot = context.hasSite() && context.input().earlierSnapshot() == null;
        findings.warn(new ObservationWarning.AccountsWithoutCredentials(accounts, needsEarlierSnapshot));
    }

    private void warnAboutOtherUnreachableServers(Collection<ServerName> expectedToBeDown) {
        List<ServerName> unreachable = Lists.without(context.unreachableOutsideSite(), expectedToBeDown);
        List<ServerName> members =
                unreachable.stream().filter(context::isMetaMember).toList();
        if (!members.isEmpty()) {
            findings.warn(new ObservationWarning.OtherMembersUnreachable(members));
        }
        List<ServerName> notJoined = Lists.without(unreachable, members);
        if (notJoined.isEmpty()) {
            return;
        }
        if (context.snapshot().meta().members().isEmpty()) {
            findings.warn(new ObservationWarning.ServersAssumedNotJoined(notJoined));
        } else {
            findings.warn(new ObservationWarning.ServersNotJoined(notJoined));
        }
    }

    private void warnAboutServersOfConnectedClusters() {
        List<ServerName> inTopologyFile = context.topology().sites().stream()
                .flatMap(site -> site.servers().stream())
                .map(ServerSpec::currentName)
                .toList();
        List<ServerName> foreign = Lists.without(context.declaredVotersInSite(), inTopologyFile);
        if (!foreign.isEmpty()) {
            findings.warn(new ObservationWarning.ConnectedClusterUnseen(foreign));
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
        findings.warn(new ObservationWarning.ObservationGaps(DisplayedGaps.describe(context.snapshot(), gaps)));
    }
}
