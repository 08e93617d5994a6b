package io.stretchc.lab.nats;

import io.nats.client.Connection;
import io.stretchc.cluster.observe.QueryFault;
import io.stretchc.compiler.mirroring.ControlBucket;
import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.language.topology.SiteName;
import io.stretchc.nats.ConnectionSettings;
import io.stretchc.nats.Connector;
import io.stretchc.nats.JetStreamClient;
import java.time.Duration;
import java.util.Optional;

/** Reads the roles that a mirrored site has recorded, as a client of an account with streams can. */
public final class RecordedRoles {
    private RecordedRoles() {}

    /** Returns empty if the site does not respond, or has no roles in this account. */
    public static Optional<SiteRoles> read(ConnectionSettings account, SiteName site) {
        try {
            Connection connection = Connector.connect(account, options -> options.connectionName("stretchc lab"));
            try {
                return read(new JetStreamClient(connection, account.apiPrefix()), site);
            } finally {
                Connector.close(connection);
            }
        } catch (QueryFault e) {
            return Optional.empty();
        }
    }

    static Optional<SiteRoles> read(JetStreamClient account, SiteName site) {
        try {
            return account.findStream(ControlBucket.streamName(site), Duration.ZERO)
                    .flatMap(info -> Optional.ofNullable(info.getConfiguration().getMetadata()))
                    .flatMap(SiteRoles::fromMetadata);
        } catch (QueryFault e) {
            return Optional.empty();
        }
    }
}
