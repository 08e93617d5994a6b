package io.stretchc.recovery.steps;

import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.language.diag.Quote;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.Key;
import java.util.List;

/** A condition on servers: whether and how they answer. */
public sealed interface ServerCondition extends Condition {
    /** None of these servers answers. */
    @Said("no answer from {servers}")
    record Silent(List<ServerName> servers) implements ServerCondition, Condition.OfServers {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.silent(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, ServerName server) {
            return s.server(server).isEmpty();
        }

        @Override
        public List<ServerName> silent() {
            return servers;
        }
    }

    /** All of these servers answer, with JetStream on or off. */
    @Said("{servers} [runs|run]")
    record Running(List<ServerName> servers) implements ServerCondition, Condition.OfServers {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.running(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, ServerName server) {
            return s.members().stream().anyMatch(m -> m.name().equals(server) && m.jetstream() != JetStream.UNKNOWN);
        }
    }

    /** All of these servers answer, as members of the cluster, with JetStream on. */
    @Said("{servers} [answers|answer]")
    record Answering(List<ServerName> servers) implements ServerCondition, Condition.OfServers {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.answering(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s, ServerName server) {
            return s.members().stream().anyMatch(m -> m.name().equals(server) && m.jetstream() == JetStream.ENABLED);
        }

        @Override
        public List<ServerName> answering() {
            return servers;
        }
    }

    /**
     * The server answers, with JetStream on, and its process is not the one that was running when the plan was made. A server has a new id at every start.
     *
     * @param run the id of that process
     */
    @Said("`{server}` was restarted, and answers")
    record Restarted(
            ServerName server, @Key(mayBeEmpty = true) String run) implements ServerCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.restarted(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return new Answering(List.of(server)).holds(s)
                    && s.server(server).map(m -> !m.now().id().equals(run)).orElse(false);
        }
    }

    /**
     * The server answers, and has read its configuration since the plan was made, at a start or a reload. All releases from
     * 2.9 on tell when, in VARZ.
     *
     * @param before when it had read it last, as it told then; empty if it was not asked
     */
    @Said("`{server}` has read its configuration again")
    record Reconfigured(
            ServerName server, @Key(mayBeEmpty = true) String before) implements ServerCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.reconfigured(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.server(server)
                    .map(m -> m.now().configured())
                    .filter(c -> !c.equals(before))
                    .isPresent();
        }

        @Override
        public boolean needsConfigurations() {
            return true;
        }
    }

    /** The server answers, and runs this release of nats-server. */
    @Said("`{server}` answers, and runs nats-server {version}")
    record RunsRelease(ServerName server, ServerVersion version) implements ServerCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.runsRelease(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return new Running(List.of(server)).holds(s)
                    && s.server(server).map(m -> m.version().equals(version)).orElse(false);
        }
    }

    /** The server answers with these tags and no others. */
    record ServerTagged(
            ServerName server, @Key(mayBeEmpty = true) List<String> tags) implements ServerCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.serverTagged(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.members().stream().anyMatch(m -> m.name().equals(server) && Tag.same(m.tags(), tags));
        }

        @Override
        public String sentence() {
            return Quote.of(server)
                    + (tags.isEmpty() ? " runs without tags" : " runs with the tags " + Quote.all(tags));
        }
    }

    /** The server answers as a member of the cluster, with its JetStream switched off by its removal. */
    @Said("`{server}` answers with its JetStream switched off")
    record SwitchedOff(ServerName server) implements ServerCondition {
        @Override
        public <R> R accept(Visitor<R> visitor) {
            return visitor.switchedOff(this);
        }

        @Override
        public boolean holds(ClusterSnapshot s) {
            return s.members().stream().anyMatch(m -> m.name().equals(server) && m.jetstream() == JetStream.DISABLED);
        }
    }
}
