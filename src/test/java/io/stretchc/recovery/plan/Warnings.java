package io.stretchc.recovery.plan;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.recovery.plan.warning.PlanWarning;
import java.util.List;

/** Reads the typed warnings of a result, which must be a plan that stores exactly their texts. */
public final class Warnings {
    private Warnings() {}

    public static List<Class<?>> kinds(PlanResult result) {
        return all(result).stream().<Class<?>>map(PlanWarning::getClass).toList();
    }

    /** Returns the text of the only warning of a kind, and fails if there are none or several. */
    public static String only(PlanResult result, Class<? extends PlanWarning> kind) {
        List<String> texts = texts(result, kind);
        assertThat(texts).as("%s among %s", kind, kinds(result)).hasSize(1);
        return texts.get(0);
    }

    public static List<String> texts(PlanResult result, Class<? extends PlanWarning> kind) {
        return ofKind(result, kind).stream().map(PlanWarning::text).toList();
    }

    public static <W extends PlanWarning> List<W> ofKind(PlanResult result, Class<W> kind) {
        return all(result).stream().filter(kind::isInstance).map(kind::cast).toList();
    }

    private static List<PlanWarning> all(PlanResult result) {
        Plan plan = LostSite.planned(result);
        List<PlanWarning> warnings = ((PlanResult.Planned) result).warnings();
        assertThat(warnings).extracting(PlanWarning::text).isEqualTo(plan.warnings());
        return warnings;
    }
}
