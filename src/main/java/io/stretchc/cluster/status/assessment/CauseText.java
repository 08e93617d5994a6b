package io.stretchc.cluster.status.assessment;

import io.stretchc.cluster.snapshot.Member;
import io.stretchc.cluster.snapshot.ServerState;
import io.stretchc.cluster.status.DisplayedNames;
import io.stretchc.cluster.status.Problem;
import io.stretchc.cluster.status.ProblemKind;
import io.stretchc.cluster.status.ServerPhrase;
import io.stretchc.cluster.status.partition.SplitBrain;
import io.stretchc.cluster.status.report.Health;
import io.stretchc.cluster.status.report.MetaStatus;
import io.stretchc.cluster.status.report.ServerStatus;
import io.stretchc.cluster.status.report.StatusInputs;
import io.stretchc.cluster.status.report.StreamStatus;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.compiler.resolve.ServerModel;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;

/** Explains the {@link Health} of a cluster in a few clauses, the most urgent first. */
final class CauseText {
    private final StatusInputs inputs;
    private final List<String> clauses = new ArrayList<>();

    private CauseText(StatusInputs inputs) {
        this.inputs = inputs;
    }

    static String of(StatusInputs inputs) {
        SplitBrain split = inputs.splitBrain();
        return split == null ? new CauseText(inputs).describe() : "split-brain: " + split.cause();
    }

    private String describe() {
        addUnreachableServers();
        boolean serversExplainStreams = !clauses.isEmpty();
        addMetaGroup();
        addClusterProblems();
        if (!serversExplainStreams) {
            addStreams();
        }
        addServers(inputs.membership().partiallyObserved(), "sent an incomplete response", "sent incomplete responses");
        if (inputs.hasNoDegradingProblem()
                && inputs.membership().partiallyObserved().isEmpty()) {
            inputs.furtherReplies().unknownReason().ifPresent(clauses::add);
        }
        addServers(inputs.intended().lost(), "was declared lost", "were declared lost");
        addServers(inputs.intended().drained(), "is drained", "are drained");
        addRunningStandbys(Role.ARBITER);
        addRunningStandbys(Role.REPLACEMENT);
        if (clauses.isEmpty()) {
            int count = inputs.declaredServerCount();
            clauses.add(count == 1 ? "the server is up" : "all " + count + " servers are up");
        }
        ConfinedStreams.of(inputs).cause().ifPresent(clauses::add);
        return String.join("; ", clauses);
    }

    private void addUnreachableServers() {
        List<ServerName> partitioned = inputs.census().partitioned();
        addServers(partitioned, "is partitioned", "are partitioned");
        List<ServerName> unreachable = inputs.membership().unreachable().stream()
                .filter(server -> !partitioned.contains(server)
                        && !inputs.intended().lost().contains(server))
                .toList();
        addServers(unreachable, "is unreachable", "are unreachable");
        List<ServerName> declared =
                ServerModel.names(inputs.context().declaredCluster().servers());
        List<String> otherPeers = inputs.context().snapshot().meta().members().stream()
                .filter(peer -> inputs.membership().isDownOrJetStreamDisabled(peer) && !peer.isAnyOf(declared))
                .map(Member::label)
                .sorted()
                .toList();
        addNamed("meta group peer", otherPeers, "unreachable");
    }

    private void addMetaGroup() {
        MetaStatus meta = inputs.meta();
        List<ServerName> claims = inputs.census().metaLeaderClaims();
        if (inputs.census().hasSeveralMetaLeaders()) {
            clauses.add(
                    0, "possible split-brain: " + DisplayedNames.list(claims) + " each claim to be the meta leader");
        } else if (meta.isolated()) {
            clauses.add("meta leader " + DisplayedNames.list(claims) + " reaches too few peers for a quorum");
        } else if (meta.hasQuorum() && inputs.hasProblem(ProblemKind.META_LEADERLESS)) {
            clauses.add(describeMissingLeader());
        } else if (!meta.hasQuorum() && clauses.isEmpty()) {
            clauses.add("the meta group has no quorum");
        }
        if (meta.rescue()) {
            clauses.add("a rescue has lowered the meta group quorum, for at most 5 minutes");
        }
        if (meta.hasQuorum()) {
            addNamed("meta group peer", meta.lagging(), "catching up");
        }
    }

    private String describeMissingLeader() {
        MetaStatus meta = inputs.meta();
        List<ServerName> empty = inputs.membership().respondingNames(ServerState::hasEmptyMetaLog);
        if (empty.isEmpty() || meta.liveMembers() == meta.size()) {
            return "the meta group has no leader (an election takes up to 20 s)";
        }
        return Messages.format("""
                the meta group cannot elect a leader until all %s peers are up, because %s restarted with no
                data""", meta.size(), DisplayedNames.list(empty));
    }

    private void addClusterProblems() {
        for (ProblemKind kind : ProblemKind.values()) {
            if (!kind.isListedInHeadline() || !inputs.hasProblem(kind)) {
                continue;
            }
            List<ServerName> affected = inputs.serversWith(kind);
            List<ServerName> notYetNamed = affected.stream()
                    .filter(server -> !inputs.membership().unreachable().contains(server))
                    .toList();
            List<String> accounts = inputs.problems().stream()
                    .filter(problem ->
                            problem.kind() == kind && !problem.account().isEmpty())
                    .map(Problem::accountName)
                    .distinct()
                    .sorted()
                    .toList();
            if (!accounts.isEmpty()) {
                clauses.add(kind.title() + " (" + DisplayedNames.list(accounts) + ")");
            } else if (affected.isEmpty()) {
                clauses.add(kind.title());
            } else if (!notYetNamed.isEmpty()) {
                clauses.add(kind.title() + " (" + DisplayedNames.list(notYetNamed) + ")");
            }
        }
    }

    private void addStreams() {
        long withProblems =
                inputs.streams().stream().filter(s -> s.condition().isProblem()).count();
        long catchingUp = inputs.countStreams(StreamStatus.Condition.CATCHING_UP);
        if (withProblems > 0) {
            clauses.add(Messages.format("%s [stream has a problem|streams have problems]", withProblems));
        }
        if (catchingUp > 0) {
            clauses.add(Messages.format("%s [stream is|streams are] catching up", catchingUp));
        }
    }

    private void addRunningStandbys(Role role) {
        List<ServerName> running = inputs.servers().stream()
                .filter(server -> server.isReachable() && server.role() == role)
                .map(ServerStatus::name)
                .toList();
        addNamed(role.title(), running, "running");
    }

    private void addServers(List<ServerName> servers, String singular, String plural) {
        ServerPhrase phrase = ServerPhrase.of(inputs.context().topology(), servers);
        if (!phrase.isEmpty()) {
            clauses.add(phrase.with(singular, plural));
        }
    }

    private void addNamed(String noun, List<?> names, String state) {
        if (!names.isEmpty()) {
            clauses.add(DisplayedNames.list(noun, names) + (names.size() == 1 ? " is " : " are ") + state);
        }
    }
}
