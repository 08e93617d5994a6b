package io.stretchc.application.apply;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaMethod;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import io.stretchc.recovery.run.session.CallGuard;
import io.stretchc.recovery.stages.replace.run.AccountStreams;
import java.util.List;
import org.junit.jupiter.api.Test;

class LiveAccountStreamsTest {
    /** These only read. Every other method counts as a change. */
    private static final List<String> QUERIES = List.of(
            "find",
            "hasMessageBetween",
            "isFullyReplicated",
            "isCopied",
            "endsAt",
            "readSequences",
            "findUncopied",
            "readMessageIds",
            "readMessages",
            "findSince",
            "listSubjects",
            "account",
            "listConsumers",
            "findConsumer");

    @Test
    void everyChangeOfAReplacementPassesTheGuard() {
        var importer = new ClassFileImporter();
        List<String> changes = importer.importClass(AccountStreams.class).getMethods().stream()
                .map(JavaMethod::getName)
                .filter(name -> !QUERIES.contains(name))
                .toList();

        assertThat(importer.importClass(LiveAccountStreams.class).getMethods())
                .filteredOn(method -> changes.contains(method.getName()))
                .hasSameSizeAs(changes)
                .allMatch(LiveAccountStreamsTest::asksGuard);
    }

    private static boolean asksGuard(JavaMethod method) {
        return method.getMethodCallsFromSelf().stream()
                .anyMatch(call -> call.getTargetOwner().isEquivalentTo(CallGuard.class)
                        || (call.getName().equals("change")
                                && asksGuard(call.getTarget().resolveMember().orElseThrow())));
    }
}
