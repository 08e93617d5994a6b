package io.stretchc.recovery.plan.context;

import io.stretchc.compiler.resolve.FailureScope;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.ShellWord;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** Formats the commands and topology lines that refusals and warnings suggest to the operator. */
public final class SuggestedCommands {
    /** Begins a suggested plan command. Random drills run such a command if a refusal has it in backticks or on a line of its own. */
    public static final String PLAN_COMMAND = "stretchc plan ";

    private SuggestedCommands() {}

    /**
     * Formats {@code stretchc plan} in backticks, for the remedy of {@link Refusal#of}.
     *
     * @param arguments options, the last of which takes the names of servers or sites as its value
     */
    public static String plan(String arguments, Collection<?> names) {
        String value = names.stream().map(Object::toString).collect(Collectors.joining(","));
        return "`" + PLAN_COMMAND + arguments + " " + ShellWord.quote(value) + " TOPOLOGY`";
    }

    /**
     * Formats the command that rebuilds a site after a failover. Plain {@code plan} selects that scenario, unless a peer
     * of the meta group is unreachable: it then asks about that peer first, and the options are needed.
     */
    static String rebuild(PlanningContext context, String options, Collection<?> sites) {
        boolean allPeersAreUp = context.filterUnreachable(context.metaMembers()).isEmpty();
        return allPeersAreUp ? plan() : plan(options, sites);
    }

    /** Formats the command that starts the replacements of lost servers. */
    public static String rebuildUnderNewNames(Collection<ServerName> servers) {
        return plan("--rebuild", List.of(FailureScope.encode(servers)));
    }

    /** Formats {@code stretchc plan} without options. */
    public static String plan() {
        return "`" + PLAN_COMMAND + "TOPOLOGY`";
    }

    /** Formats {@code stretchc plan} with its arguments and the site that the plan is about. */
    public static String planForSite(String arguments, PlanningContext context) {
        return plan(arguments, List.of(context.failureScope()));
    }

    /** Formats the command that declares servers lost. If their names are unknown, the operator must fill them in. */
    public static String declareLost(Collection<ServerName> servers) {
        return plan("--lost", List.of(servers.isEmpty() ? "SERVER,SERVER" : FailureScope.encode(servers)));
    }

    /** Formats the command that declares servers lost, together with those that the plan is about. */
    public static String declareLostToo(PlanningContext context, Collection<ServerName> servers) {
        return plan(
                "--lost", List.of(FailureScope.encode(List.of(context.failureScope(), FailureScope.encode(servers)))));
    }

    /** Returns the advice to fail over from the site, which is down, before it is restored. */
    public static String failOverFirst(PlanningContext context) {
        boolean noneRemoved = context.metaMembers().containsAll(context.declaredVotersInSite());
        boolean canBeTemporary = context.hasMetaLeader() || QuorumChoice.hasTemporaryFailover(context.version());
        String alternative = noneRemoved && canBeTemporary
                ? " If the outage is temporary, run " + planForSite("--unavailable", context) + " instead."
                : "";
        return "Fail over first: " + planForSite("--lost", context) + "." + alternative;
    }

    /** Formats the topology line that declares a stand-in for a server. */
    public static String standInDeclaration(ServerName server) {
        return "`- { for: " + Messages.sanitize(server.text()) + ", ports: { client: PORT, cluster: PORT } }`";
    }
}
