package io.stretchc.application.lab;

import io.stretchc.application.session.Console;
import io.stretchc.application.session.Labs;
import io.stretchc.application.session.LiveCluster;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.cluster.observe.JetStreamError;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.compile.StreamRequest;
import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.driver.process.LocalServerException;
import io.stretchc.lab.process.LabState;
import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.StreamSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/** Creates the streams that a topology declares in its lab. A stream that exists as declared is left unchanged. */
public record DeclaredStreams(Console console, LabState lab, ResolvedTopology topology) {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(5);
    private static final Duration RETRY_TIMEOUT = Duration.ofSeconds(15);

    /**
     * Errors that pass without action: a new leader does not know the tags and the space of every server yet (10005, seen on 2.10.27 in the first second), or there is no leader for a moment (10008).
     */
    private static final Pattern PASSING = Pattern.compile("\\d+/(10005|10008) .*", Pattern.DOTALL);

    /** Creates the streams and reports those that it could not create; returns whether all of them exist now. */
    public boolean create() throws LocalServerException {
        List<StreamSpec> streams = topology.source().streams();
        if (streams.isEmpty()) {
            return true;
        }
        boolean allExist = true;
        try (var live = LiveCluster.connect(console.clock(), Labs.logins(lab, lab.backbone()))) {
            for (StreamSpec stream : streams) {
                Optional<String> error = create(live, stream);
                if (error.isPresent()) {
                    console.say("  stream " + Messages.of(stream.name()) + " was not created: "
                            + Messages.sentence(error.get()));
                    allExist = false;
                }
            }
        } catch (QueryFault e) {
            throw LocalServerException.unreachable(e.getMessage());
        }
        return allExist;
    }

    private Optional<String> create(LiveCluster live, StreamSpec stream) throws QueryFault, LocalServerException {
        Optional<ClusterQuery> account = live.account(stream.account().text());
        if (account.isEmpty()) {
            return Optional.of("there is no login to account " + stream.account() + ".");
        }
        Instant deadline = console.clock().now().plus(RETRY_TIMEOUT);
        while (true) {
            Optional<String> error = requestCreation(account.get(), stream);
            if (error.isEmpty()
                    || !PASSING.matcher(error.get()).matches()
                    || console.clock().now().isAfter(deadline)) {
                return error;
            }
            console.pause(Readiness.POLL_INTERVAL);
        }
    }

    private Optional<String> requestCreation(ClusterQuery account, StreamSpec stream) throws QueryFault {
        String subject = "$JS.API.STREAM.CREATE." + stream.name().text();
        ClusterQuery.Reply reply =
                account.ask(subject, StreamRequest.of(stream, topology.source().tags(stream)), REQUEST_TIMEOUT);
        return reply instanceof ClusterQuery.Reply.Answer answer
                ? JetStreamError.in(answer.text())
                : Optional.of("503/10008 no server answers.");
    }
}
