package io.stretchc.recovery.steps;

import com.fasterxml.jackson.annotation.JsonProperty;
import com.fasterxml.jackson.annotation.JsonTypeName;
import io.stretchc.cluster.snapshot.ClusterSnapshot;
import io.stretchc.cluster.snapshot.ServerState.JetStream;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Tag;
import io.stretchc.platform.json.Key;
import java.util.List;

/** A condition on servers: whether and how they answer. */
public sealed interface ServerCondition extends Condition {
    /** None of these servers answers. */
    @JsonTypeName("silent")
    @Said("no answer from {servers}")
    record Silent(@JsonProperty("servers") List<ServerName> servers) implements ServerCondition, Condition.OfServers {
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
    @JsonTypeName("running")
    @Said("{servers} [runs|run]")
    record Running(@JsonProperty("servers") List<ServerName> servers) implements ServerCondition, Condition.OfServers {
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
    @JsonTypeName("answering")
    @Said("{servers} [answers|answer]")
    record Answering(@JsonProperty("servers") List<ServerName> servers)
            implements ServerCondition, Condition.OfServers {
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
    @JsonTypeName("restarted")
    @Said("`{server}` was restarted, and answers")
    record Restarted(
            @JsonProperty("server") ServerName server,
            @JsonProperty("run") @Key(mayBeEmpty = true) String run) implements ServerCondition {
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
    @JsonTypeName("reconfigured")
    @Said("`{server}` has read its configuration again")
    record Reconfigured(
            @JsonProperty("server") ServerName server,
            @JsonProperty("before") @Key(mayBeEmpty = true) String before) implements ServerCondition {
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
    @JsonTypeName("runs_release")
    @Said("`{server}` answers, and runs nats-server {version}")
    record RunsRelease(
            @JsonProperty("server") ServerName server,
            @JsonProperty("version") ServerVersion version) implements ServerCondition {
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
    @JsonTypeName("server_tagged")
    record ServerTagged(
            @JsonProperty("server") ServerName server,
            @JsonProperty("tags") @Key(mayBeEmpty = true) List<String> tags) implements ServerCondition {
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
            return Messages.of(server)
                    + (tags.isEmpty() ? " runs without tags" : " runs with the tags " + Messages.all(tags));
        }
    }

    /** The server answers as a member of the cluster, with its JetStream switched off by its removal. */
    @JsonTypeName("switched_off")
    @Said("`{server}` answers with its JetStream switched off")
    record SwitchedOff(@JsonProperty("server") ServerName server) implements ServerCondition {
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
