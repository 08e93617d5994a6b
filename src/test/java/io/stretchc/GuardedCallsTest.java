package io.stretchc;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import io.stretchc.cluster.observe.ClusterQuery;
import io.stretchc.recovery.run.Call;
import io.stretchc.recovery.run.Cluster;
import io.stretchc.recovery.run.Driver;
import io.stretchc.recovery.run.calls.DriverCalls;
import io.stretchc.recovery.run.calls.JetStreamApi;
import io.stretchc.recovery.run.session.ApplySession;
import io.stretchc.recovery.run.session.CallGuard;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/**
 * Enforces that the executor changes a cluster only with a verdict of {@link CallGuard}. A change is a {@link Call} or a
 * rollback, and the two classes that make those require the verdict.
 */
class GuardedCallsTest {
    private static final JavaClasses CLASSES = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.stretchc.recovery.run", "io.stretchc.recovery.repair");

    /** Every other method of a driver counts as a change. */
    private static final Set<String> DRIVER_QUERIES =
            Set.of("readErrors", "hasExited", "mayRollBack", "wasRolledBack", "copies", "foreseen");

    @Test
    void onlyTheGuardCreatesVerdicts() {
        assertThat(findUsers(CallGuard.Verdict.class, "<init>"::equals)).containsExactly("CallGuard");
    }

    @Test
    void callsAndRollbacksRequireAPermission() {
        assertThat(findUsers(CallGuard.Verdict.class, "requirePermission"::equals))
                .containsExactly("CallTracker", "RollbackCalls");
        assertThat(findUsers(Call.class, Set.of("make", "operation", "making")::contains))
                .containsExactly("ApplySession", "Call");
        // The probes list consumers on another thread.
        assertThat(findUsers(ApplySession.class, "submit"::equals)).containsExactly("CallTracker", "ClusterProbes");
    }

    @Test
    void onlyCallsAndRollbacksChangeServers() {
        assertThat(findUsers(Driver.class, method -> !DRIVER_QUERIES.contains(method)))
                .containsExactly("Driver", "RollbackCalls");
        assertThat(findUsers(DriverCalls.class, method -> true)).containsExactly("RollbackCalls");
        assertThat(findUsers(Cluster.class, "restore"::equals)).isEmpty();
    }

    /** A request that changes something belongs in a {@link Call}. These classes create calls, or only read. */
    @Test
    void fewOtherClassesSendRequests() {
        assertThat(findUsers(JetStreamApi.class, "request"::equals)).isSubsetOf("RepairCalls", "ReturnedConsumers");
        assertThat(findUsers(ClusterQuery.class, Set.of("ask", "askAll", "keepAsking")::contains))
                .isSubsetOf("DeletedStreams", "RescaleGuard", "ReturnedConsumers");
    }

    /** Returns the classes that use these members of a type, except for those of the package that creates the calls. */
    private static List<String> findUsers(Class<?> type, Predicate<String> members) {
        return CLASSES.stream()
                .filter(user -> !user.getPackageName().equals(DriverCalls.class.getPackageName()))
                .flatMap(user -> user.getAccessesFromSelf().stream())
                .filter(access -> access.getTargetOwner().isEquivalentTo(type) && members.test(access.getName()))
                .map(JavaAccess::getOriginOwner)
                .map(GuardedCallsTest::topLevelName)
                .distinct()
                .sorted()
                .toList();
    }

    private static String topLevelName(JavaClass type) {
        return type.getEnclosingClass().map(GuardedCallsTest::topLevelName).orElse(type.getSimpleName());
    }
}
