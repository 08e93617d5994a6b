package io.stretchc.compiler.compile;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class SettingChangesTest {
    @Test
    void layoutOrderAndCommentsAreNoChange() {
        assertThat(between("a: 1\nb { c: \"d\" }", "# a comment\nb {\n  c: \"d\"\n}\na = 1"))
                .isEmpty();
    }

    @Test
    void changedNumberIsReportedAsRaisedOrLowered() {
        assertThat(between("b { max: 1 }", "b { max: 2 }"))
                .containsExactly(new SettingChange("b.max", "b.max", SettingChange.How.RAISED, "1", "2"));
        assertThat(between("max: 2", "max: 1").get(0).how()).isEqualTo(SettingChange.How.LOWERED);
    }

    @Test
    void changedListShowsOnlyAddedAndRemovedItems() {
        assertThat(between("routes: [\"a\", \"b\"]", "routes: [\"b\", \"c\", \"d\"]"))
                .containsExactly(new SettingChange("routes", "routes", SettingChange.How.CHANGED, "a", "c, d"));
    }

    @Test
    void usersAreComparedByTheirNames() {
        String one = "accounts { \"A\" { users: [ { user: \"x\", password: \"one\" }, { user: \"y\" } ] } }";
        String two = "accounts { \"A\" { users: [ { user: \"z\" }, { user: \"x\", password: \"two\" } ] } }";

        assertThat(between(one, two))
                .extracting(c -> c.name() + " " + c.how().word())
                .containsExactly(
                        "accounts.A.users.x.password changed",
                        "accounts.A.users.y removed",
                        "accounts.A.users.z added");
        assertThat(between(one, two)).extracting(SettingChange::kind).contains("accounts.*.users.*.password");
    }

    @Test
    void sizesAndDurationsAreFormattedWithUnits() {
        SettingChange change =
                between("max_payload: 1048576", "max_payload: 1500").get(0);

        assertThat(change.formatValue(change.before())).isEqualTo("1MB");
        assertThat(change.formatValue(change.after())).isEqualTo("1500");
        assertThat(between("max_age: 1", "max_age: 2").get(0).formatValue("172800000000000"))
                .isEqualTo("2d");
    }

    @Test
    void changedPasswordIsRedacted() {
        assertThat(between("password: \"one\"", "password: \"two\"").toString())
                .doesNotContain("one")
                .doesNotContain("two");
    }

    @Test
    void variablesAndIncludedFilesAreComparedByTheirNames() {
        assertThat(between("a: $ONE\ninclude \"x.conf\"", "a: $TWO\ninclude \"y.conf\""))
                .extracting(SettingChange::name)
                .containsExactly("a", "include");
    }

    private static List<SettingChange> between(String before, String after) {
        return SettingChanges.between(SettingChanges.read(before, ""), SettingChanges.read(after, ""));
    }

    @Test
    void aChangedImportIsShownWithItsSubject() {
        String account = "accounts { A { imports: [{ %s }] } }";

        List<SettingChange> changes = SettingChanges.between(
                SettingChanges.read(account.formatted("service: { account: B, subject: ask }"), ""),
                SettingChanges.read(account.formatted("stream: { account: B, subject: news }, to: own"), ""));

        assertThat(changes).extracting(SettingChange::before).containsExactly("service ask of B");
        assertThat(changes).extracting(SettingChange::after).containsExactly("stream news of B as own");
    }
}
