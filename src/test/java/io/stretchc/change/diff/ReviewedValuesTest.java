package io.stretchc.change.diff;

import static io.stretchc.Topologies.STRETCH;
import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.topology.SiteName;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The old and new values that a reviewer sees of permissions, lifecycle commands and new streams. */
class ReviewedValuesTest {
    private static final String APP_USER = "{ user: app, password: { env: NATS_APP }";

    @Test
    void aChangedPermissionHasItsCompleteValues() {
        String before = STRETCH.replace(APP_USER, APP_USER + ", permissions: { publish: { allow: [a, b] } }");
        String after = before.replace("allow: [a, b]", "allow: [a, c], deny: [d]");

        assertThat(permissions(before, after))
                .containsExactly(
                        new PermissionChange("APP", "app", "publish.allow", List.of("a", "b"), List.of("a", "c")),
                        new PermissionChange("APP", "app", "publish.deny", List.of(), List.of("d")));
    }

    @Test
    void removedPermissionsHaveTheirOldValues() {
        String before = STRETCH.replace(APP_USER, APP_USER + ", permissions: { subscribe: { deny: [a] } }");

        assertThat(permissions(before, STRETCH))
                .containsExactly(new PermissionChange("APP", "app", "subscribe.deny", List.of("a"), List.of()));
    }

    @Test
    void aNewUserWithoutPermissionsIsUnrestricted() {
        assertThat(permissions(STRETCH, STRETCH.replace("user: app", "user: other")))
                .containsExactly(
                        new PermissionChange("APP", "other", "permissions", List.of(), List.of("unrestricted")));
    }

    @Test
    void anExportIsARuleOfItsAccount() {
        String after = STRETCH.replace("  - name: APP\n", "  - name: APP\n    exports: [{ stream: a }]\n");

        assertThat(permissions(STRETCH, after))
                .containsExactly(new PermissionChange("APP", null, "exports", List.of(), List.of("{stream: a}")));
    }

    @Test
    void aLifecycleChangeNeedsAReviewButIsNoDifferenceOfTheCluster() {
        String before = STRETCH + "lifecycle: { kind: command, stop: [./stop.sh, \"{server}\"] }\n";

        TopologyDiff diff = Diffs.of(before, before.replace("stop.sh", "other.sh"), null);

        assertThat(diff.lifecycle())
                .containsExactly(new LifecycleChange(
                        "stop", List.of("./stop.sh", "{server}"), List.of("./other.sh", "{server}")));
        assertThat(diff.needsReview()).isTrue();
        assertThat(diff.hasDifferences()).isFalse();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "tool|--password|hunter2",
                "tool|--api-key=hunter2",
                "env|VAULT_TOKEN=hunter2|tool",
                "sshpass|-p|hunter2|ssh",
                "sshpass|-phunter2|ssh",
                "curl|-u|admin:hunter2",
                "curl|-H|Authorization: Bearer hunter2",
                "curl|-H|X-Token: hunter2",
                "curl|https://admin:hunter2@host",
                "curl|https://host?token=hunter2",
                "sh|-c|tool --token 'a hunter2' && curl -u admin:hunter2 host"
            })
    void secretsInCommandsAreHidden(String command) {
        assertThat(String.join(" ", CommandRedaction.redact(List.of(command.split("\\|", -1)))))
                .doesNotContain("hunter2")
                .contains(CommandRedaction.HIDDEN);
    }

    @Test
    void ordinaryArgumentsAreShown() {
        List<String> command =
                List.of("ssh", "-p", "2222", "{host}", "sudo", "-u", "nats", "--password-file", "/etc/pw");

        assertThat(CommandRedaction.redact(command)).isEqualTo(command);
    }

    @Test
    void aNewStreamHasItsSubjectsAndPlacement() {
        String after = STRETCH.replace(
                "streams:\n", "streams:\n  - { name: bar, account: APP, subjects: [b], placement: ha1 }\n");

        assertThat(Diffs.of(STRETCH, after, null).streams())
                .singleElement()
                .extracting(StreamChange::definition)
                .isEqualTo(new StreamChange.Definition(
                        List.of("b"), List.of(), List.of("ha:1"), List.of(new SiteName("us"), new SiteName("emea"))));
    }

    private static List<PermissionChange> permissions(String before, String after) {
        return Diffs.of(before, after, null).accounts().get(0).permissions();
    }
}
