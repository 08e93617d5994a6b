package io.stretchc.application.drill;

import io.stretchc.application.drill.DrillShell.CommandResult;
import io.stretchc.application.lab.LabAccess;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.lab.ledger.ClientView;
import io.stretchc.lab.ledger.LedgerHeader;
import io.stretchc.lab.ledger.LedgerIndex;
import io.stretchc.lab.ledger.MirroredAudit;
import io.stretchc.lab.ledger.ReplicaContent;
import io.stretchc.lab.ledger.StreamKind;
import io.stretchc.lab.ledger.StreamReplicas;
import io.stretchc.lab.nats.RecordedRoles;
import io.stretchc.lab.nats.ReplicaReader;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.mirroring.state.SavedTail;
import io.stretchc.recovery.steps.StreamId;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Objects;

/** Reads the streams of mirrored clusters at the end of a drill, in the account of its load. */
record MirroredDrillAudit(DrillSession session, String account) {
    private static final Duration READ_TIMEOUT = Duration.ofSeconds(30);

    /** Returns the epoch that a site has recorded. */
    long readEpoch(SiteName site) throws DrillException {
        return RecordedRoles.read(credentials(site), site)
                .orElseThrow(() -> new DrillException("Cannot read the roles of site " + Messages.quote(site) + "."))
                .epoch();
    }

    /**
     * Compares the ledger with the streams and the saved messages.
     *
     * @param site the site that was lost, and is the primary again
     */
    MirroredAudit audit(SiteName site, long failoverEpoch) throws DrillException {
        long startNanos = System.nanoTime();
        LedgerIndex ledger = session.readClientView()
                .map(ClientView::ledger)
                .filter(LedgerIndex::isComplete)
                .orElseThrow(() -> new DrillException("The ledger of the load is incomplete. See load.log."));
        var replicas = new ArrayList<StreamReplicas>();
        var tails = new ArrayList<ReplicaContent>();
        try (var reader = ReplicaReader.connect(credentials(site))) {
            for (LedgerHeader.Stream stream : ledger.header().streams()) {
                replicas.add(read(reader, ledger, stream));
                // A tail that does not exist is read as an empty one.
                String tail = SavedTail.idOf(new StreamId(account, stream.name()), failoverEpoch)
                        .name();
                var asLog = new LedgerHeader.Stream(
                        tail, StreamKind.LOG, stream.replicas(), 0, null, /* hasLimits= */ false);
                tails.add(Objects.requireNonNull(read(reader, ledger, asLog).leader()));
            }
        } catch (QueryFault e) {
            throw new DrillException("Cannot query the cluster. " + Messages.toOneLine(e.getMessage()));
        }
        session.shell()
                .recordSuccess("audit", CommandResult.ofAction("Read the streams and the saved messages"), startNanos);
        return MirroredAudit.of(ledger, replicas, tails);
    }

    private static StreamReplicas read(ReplicaReader reader, LedgerIndex ledger, LedgerHeader.Stream stream)
            throws DrillException {
        StreamReplicas replicas = reader.read(ledger, stream, READ_TIMEOUT);
        if (replicas.leader() == null) {
            throw new DrillException(
                    "The audit is inconclusive: stream " + Messages.quote(stream.name()) + " could not be read.\n"
                            + String.join("\n", replicas.unread().values()));
        }
        return replicas;
    }

    private ConnectionSettings credentials(SiteName site) throws DrillException {
        return LabAccess.findApplicationSettings(
                        session.labState().findSite(site).orElseThrow(), account)
                .orElseThrow();
    }
}
