package io.stretchc.render.stages;

import io.stretchc.compiler.mirroring.SiteRoles;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.stages.Stage;
import io.stretchc.recovery.stages.StagedPlan;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** States what the approval of a plan covers, since the steps of its stages are only known when they run. */
record ApprovalRules(StagedPlan plan) {

    /** Returns the rules as sentences. */
    List<String> describe() {
        var rules = new ArrayList<String>();
        List<Stage> stages = plan.stages();
        for (int i = 0; i < stages.size(); i++) {
            describe(stages.get(i), i + 1).ifPresent(rules::add);
        }
        if (!rules.isEmpty() && plan.isMirrored()) {
            rules.add("""
                    Each stage finds its steps when it runs, so the numbers in this plan can still change. The plan is \
                    refused if anything else changes the roles of the sites.""");
        }
        if (stages.stream().anyMatch(Stage::isForecast)) {
            rules.add("""
                    A stage that follows another in the same cluster is planned again when it begins. `apply` stops if it \
                    would add an irreversible step, a risk or a new value.""");
        }
        return rules;
    }

    private Optional<String> describe(Stage stage, int number) {
        if (stage.kind() == Stage.Kind.CHANGE_SITE && stage.plan() == null) {
            return Optional.of(Messages.format(
                    "Stage %s is planned when the servers in site `%s` run. `apply` stops if it has an irreversible step.",
                    number, stage.site()));
        }
        if (stage.kind() == Stage.Kind.CHANGE_CLUSTER && stage.plan() == null) {
            return Optional.of(Messages.format(
                    "Stage %s is planned when it begins. `apply` stops if it would do more than move replicas and leaders.",
                    number));
        }
        if (stage.kind() == Stage.Kind.CHECK_STOPPED) {
            return Optional.of(Messages.format("""
                    `apply` stops at stage %s if a server in site `%s` responds. After that, the failover is never undone, \
                    however many messages it loses.""", number, stage.site()));
        }
        if (decidesSwitchover(stage)) {
            return Optional.of(Messages.format("""
                    A failure of the switchover before stage %s is undone, and site `%s` stays the primary. From then on, \
                    it can only be completed.""", number, stage.site()));
        }
        if (stage.kind() == Stage.Kind.SAVE_UNMIRRORED) {
            return Optional.of(Messages.format("""
                    Stage %s deletes a stream in site `%s` only when every message that the primary lacks is saved and \
                    verified. Saved messages are not replayed.""", number + 1, stage.site()));
        }
        if (stage.kind() == Stage.Kind.DEMOTE && belongsToSwitchover(stage)) {
            return Optional.of(Messages.format(
                    "Stage %s deletes a stream in site `%s` only if the new primary has all its messages.",
                    number, stage.site()));
        }
        return Optional.empty();
    }

    private boolean decidesSwitchover(Stage stage) {
        return stage.kind() == Stage.Kind.RECORD_ROLES
                && !stage.site().equals(stage.roles().primary())
                && belongsToSwitchover(stage);
    }

    private boolean belongsToSwitchover(Stage stage) {
        SiteRoles before = plan.roles();
        return stage.roles().epoch() > (before == null ? 0 : before.epoch());
    }
}
