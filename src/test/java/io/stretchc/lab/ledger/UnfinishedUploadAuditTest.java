package io.stretchc.lab.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

/** Reading the chunks of an unanswered upload proves that they must stay only if the object is there too. */
class UnfinishedUploadAuditTest {
    private static final String STORE = "OBJ_FILES";
    private static final ReadMessage FIRST_CHUNK = new ReadMessage(ApplicationCall.chunkSubject(7, 0), 7, 1);
    private static final ReadMessage SECOND_CHUNK = new ReadMessage(ApplicationCall.chunkSubject(7, 1), 7, 2);
    private static final ReadMessage OBJECT = new ReadMessage("report", 7, 3);

    @Test
    void chunksWithoutTheirObjectMayBePurgedLater() {
        assertThat(audit(List.of(FIRST_CHUNK, SECOND_CHUNK), List.of())).isEmpty();
    }

    @Test
    void chunksOfAnObjectMustStay() {
        assertThat(audit(List.of(FIRST_CHUNK, SECOND_CHUNK, OBJECT), List.of(OBJECT)))
                .containsExactly(ContentViolation.Kind.LOST);
    }

    private static List<ContentViolation.Kind> audit(List<ReadMessage> first, List<ReadMessage> second) {
        var upload = new ApplicationEntry.Called(
                1,
                2,
                STORE,
                ApplicationCall.of(ApplicationCall.Kind.PUT_OBJECT, "report", 7),
                CallResult.unanswered("timeout"));
        var began = new ApplicationEntry.Began(0, STORE, 0, 0, 0, /* hasKeys= */ true);
        return new ApplicationAudit(began, List.of(upload, readingAt(3, first), readingAt(5, second)))
                .findViolations().stream().map(ContentViolation::kind).toList();
    }

    private static ApplicationEntry readingAt(long time, List<ReadMessage> messages) {
        return new ApplicationEntry.Reading(
                time, time + 1, STORE, messages, new TreeMap<>(), /* isConsumerDone= */ false);
    }
}
