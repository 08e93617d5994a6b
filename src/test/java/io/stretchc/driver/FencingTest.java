package io.stretchc.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.cluster.host.ServerLocation;
import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.topology.ServerName;
import io.stretchc.recovery.steps.HostAction.FenceServers;
import io.stretchc.recovery.steps.HostAction.FenceServers.Cause;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class FencingTest {
    private static final ServerLocation SERVER = new ServerLocation(new ServerName("east_1"), Role.SERVER, "h1");

    private final Fencing fencing = new Fencing(new UnreachableHosts());

    @Test
    void aPromotionNeedsNoReachableHost() throws HostException {
        assertThat(fencing.fence(new FenceServers(List.of(SERVER), Cause.PROMOTION)))
                .contains("east_1");
    }

    @Test
    void theFailoverOfAStretchedClusterNeedsAHostForItsRecord() {
        assertThatThrownBy(() -> fencing.fence(new FenceServers(List.of(SERVER), Cause.FAILOVER)))
                .isInstanceOf(HostException.class);
    }

    private static final class UnreachableHosts implements Fencing.Target {
        @Override
        public long epoch() {
            return 0;
        }

        @Override
        public boolean isLost(ServerLocation server) {
            return false;
        }

        @Override
        public void recordLoss(List<ServerLocation> servers, long epoch) throws HostException {
            throw new HostException("No host is reachable.");
        }

        @Override
        public Map<ServerName, Fencing.Result> fence(List<ServerLocation> servers, Cause cause) {
            return Map.of(SERVER.server(), new Fencing.Result.Impossible("Its host is unreachable."));
        }
    }
}
