package io.stretchc.cluster.observe.probe;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.cluster.snapshot.ClientLimits;
import io.stretchc.platform.json.JsonText;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

final class AccountReportTest {
    @Test
    void theLimitsOfClientsAreReadFromTheClaims() {
        assertThat(limitsOf("{\"conn\":1,\"leaf\":2,\"subs\":3,\"payload\":4}"))
                .isEqualTo(new ClientLimits(1, 2, 3, 4));
    }

    @Test
    void unlimitedAndForbiddenFeaturesHaveNoLimitToReach() {
        assertThat(limitsOf("{\"conn\":-1,\"subs\":-1,\"payload\":-1}")).isNull();
    }

    private static @Nullable ClientLimits limitsOf(String claims) {
        JsonNode detail = JsonText.parseOrMissing("{\"decoded_jwt\":{\"nats\":{\"limits\":" + claims + "}}}");
        return AccountReport.parse("A", detail).toState(List.of()).clientLimits();
    }
}
