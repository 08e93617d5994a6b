package io.stretchc.driver.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.stretchc.driver.HostException;
import io.stretchc.driver.Hosts;
import java.time.Duration;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class LeaseLockTest {
    private final ExampleCluster cluster = new ExampleCluster();
    private final SimulatedKubernetes kubernetes = cluster.kubernetes;
    private final KubernetesHosts hosts = cluster.inspect(ExampleCluster.FIRST_LIMIT);

    @AfterEach
    void closeHosts() {
        hosts.close();
    }

    @Test
    void aRunThatKeepsRenewingExcludesAnother() throws HostException {
        try (Hosts.Lock first = hosts.lock().orElseThrow()) {
            kubernetes.pause(Duration.ofSeconds(1));
            kubernetes.onPause = () -> assertThatCode(first::check).doesNotThrowAnyException();

            assertThat(hosts.lock()).isEmpty();
        }
    }

    @Test
    void aSuspendedRunNoticesThatAnotherHasTakenOver() throws HostException {
        try (Hosts.Lock first = hosts.lock().orElseThrow()) {
            kubernetes.pause(Duration.ofSeconds(1));

            try (Hosts.Lock second = hosts.lock().orElseThrow()) {
                assertThatThrownBy(first::check).hasMessageContaining("another apply has taken it");
                assertThatCode(second::check).doesNotThrowAnyException();
            }
        }
    }

    @Test
    void aDeletedLeaseIsNotTakenAgain() throws HostException {
        try (Hosts.Lock lock = hosts.lock().orElseThrow()) {
            kubernetes.delete("lease/prod-west-servers");
            kubernetes.pause(Duration.ofMinutes(1));

            assertThatThrownBy(lock::check).hasMessageContaining("site `west`");
        }
    }

    @Test
    void aLeaseThatCannotBeRenewedIsNotReliedOn() throws HostException {
        try (Hosts.Lock lock = hosts.lock().orElseThrow()) {
            kubernetes.cutOff("west");
            kubernetes.pause(Duration.ofMinutes(1));

            assertThatThrownBy(lock::check).hasMessageContaining("connection refused");
        }
    }
}
