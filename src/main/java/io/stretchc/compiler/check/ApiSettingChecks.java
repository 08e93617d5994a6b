package io.stretchc.compiler.check;

import com.fasterxml.jackson.databind.JsonNode;
import io.stretchc.compiler.check.VersionedRules.Violation;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.ApiSetting;
import io.stretchc.language.jetstream.ApiValues;
import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.jetstream.SettingConstraint;
import io.stretchc.language.jetstream.SettingTable;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.Age;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.platform.text.Messages;
import io.stretchc.release.KnownVersions;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The checks that the settings of streams, of consumers and of their blocks have in common.
 *
 * @param subject what has the settings, as the start of a sentence
 * @param path the mapping of the settings in the topology
 * @param rejection the code for a setting that nats-server rejects
 */
record ApiSettingChecks(String subject, DeclaredSettings settings, Path path, Diagnostics diagnostics, Code rejection) {
    private static final int MAX_DESCRIPTION_BYTES = 4 * 1024;
    private static final int MAX_METADATA_BYTES = 128 * 1024;
    private static final Pattern FIELD_NAME = Pattern.compile("\\w{1,64}");

    /** Fields of the API that a topology has under other keys, or that only the server sets. */
    private static final Set<String> RESERVED_FIELDS =
            Set.of("name", "num_replicas", "placement", "direct", "sourcing");

    ApiSettingChecks(String subject, DeclaredSettings settings, Path path, Diagnostics diagnostics) {
        this(subject, settings, path, diagnostics, Code.ST101);
    }

    /** Returns the checks for a rule that is newer than its keys: a topology that has compiled must not get an error. */
    ApiSettingChecks asWarnings() {
        return new ApiSettingChecks(subject, settings, path, diagnostics, Code.ST113);
    }

    /** Returns the path of a setting, under the key with which it is written. */
    Path pathOf(String setting) {
        return path.child(settings.keyOf(setting));
    }

    void checkConstraints(List<SettingConstraint> constraints) {
        for (SettingConstraint constraint : constraints) {
            if (!constraint.isViolatedBy(settings::get)) {
                continue;
            }
            switch (constraint.relation()) {
                case EXCLUDES -> reportExclusion(constraint.first(), constraint.second());
                case REQUIRES -> reportRequirement(constraint.first(), constraint.second());
            }
        }
    }

    private void reportExclusion(SettingConstraint.Term first, SettingConstraint.Term second) {
        String fix = Stream.of(first, second)
                .filter(term -> settings.isImplied(term.setting()))
                .findFirst()
                .map(term -> Messages.format(
                        "`%s` is implied by the other keys. Set `%s` explicitly, or remove the other setting.",
                        format(term), term.setting()))
                .orElse("Remove one of the two.");
        String reported = settings.isImplied(second.setting()) ? first.setting() : second.setting();
        diagnostics.add(rejection, pathOf(reported), """
                %s cannot have both `%s` and `%s`.

                %s""", subject, format(first), format(second), fix);
    }

    private void reportRequirement(SettingConstraint.Term first, SettingConstraint.Term second) {
        diagnostics.add(
                rejection,
                pathOf(first.setting()),
                """
                %s cannot be created: `%s` requires `%s`.

                Set `%s`, or remove `%s`.""",
                subject,
                format(first),
                format(second),
                format(second),
                format(first));
    }

    private String format(SettingConstraint.Term term) {
        return term.format(settings.keyOf(term.setting()));
    }

    /** Reports a setting that nats-server would reject, because of a clause such as "it must be positive". */
    void reject(String setting, String clause, String fix) {
        diagnostics.add(rejection, pathOf(setting), """
                %s cannot be created: %s.

                %s""", subject, clause, fix);
    }

    void reject(Violation violation) {
        reject(violation.setting(), violation.clause(), violation.fix());
    }

    void rejectSubject(String setting, String invalid) {
        reject(
                setting,
                Messages.format("`%s` is not a valid subject", invalid),
                "Separate tokens with dots, without spaces.");
    }

    /** Checks a duration that must be either zero or at least the minimum, which is given as a topology writes it. */
    void checkMinimum(String setting, String minimum) {
        long nanos = settings.number(setting);
        if (nanos > 0 && nanos < Age.parse(minimum).orElseThrow().nanoseconds().longValue()) {
            reject(
                    setting,
                    Messages.format("`%s` is below `%s`", settings.keyOf(setting), minimum),
                    "Raise it, or remove it.");
        }
    }

    /** Checks a block with {@code src} and {@code dest}, the latter with one of the {@link VersionedRules}. */
    void checkTransform(String setting, JsonNode transform, Function<JsonNode, Optional<Violation>> rule) {
        String source = transform.path("src").asText(">");
        if (Subjects.isValid(source)) {
            rule.apply(transform).ifPresent(this::reject);
        } else {
            rejectSubject(setting, source);
        }
    }

    void checkTransform(String setting, JsonNode transform, ServerVersion version) {
        checkTransform(setting, transform, block -> new VersionedRules(version).checkTransform(setting, block));
    }

    /** Checks the subject to which a setting makes nats-server send messages. */
    void checkDestination(String setting, String destination, ServerVersion version) {
        new VersionedRules(version)
                .checkDestination(setting, destination)
                .ifPresent(violation -> diagnostics.add(
                        Code.ST112, pathOf(setting), """
                %s cannot send messages to `%s`: nats-server %s reserves that subject.

                %s""", subject, destination, version, violation.fix()));
    }

    /** nats-server limits texts in bytes, whereas the schema counts characters. */
    void checkTextSizes() {
        if (countBytes(settings.text("description")) > MAX_DESCRIPTION_BYTES) {
            reject("description", "its description is longer than 4 KiB", "Shorten it.");
        }
        long metadataBytes = settings.get("metadata")
                .propertyStream()
                .mapToLong(entry -> countBytes(entry.getKey() + entry.getValue().asText()))
                .sum();
        if (metadataBytes > MAX_METADATA_BYTES) {
            reject("metadata", "its metadata is larger than 128 KiB", "Remove some of it.");
        }
    }

    private static int countBytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }

    void checkTimes(SettingTable table) {
        for (ApiSetting setting : table.settings()) {
            String name = setting.name();
            if (setting.type() == ApiSetting.Type.TIME
                    && settings.isSet(name)
                    && ApiValues.parseTime(settings.text(name)).isEmpty()) {
                reject(
                        name,
                        Messages.format("`%s` is not a time in RFC 3339 format", settings.text(name)),
                        "Write it like `2026-01-31T12:00:00Z`.");
            }
        }
    }

    /** Checks that {@code extra} has only what no other key declares, and what the version may know. */
    void checkExtra(SettingTable table, @Nullable ServerVersion version) {
        for (String name : settings.extraNames()) {
            Path key = path.child(DeclaredSettings.EXTRA).child(name).key();
            if (table.find(name).isPresent()
                    || RESERVED_FIELDS.contains(name)
                    || !FIELD_NAME.matcher(name).matches()) {
                diagnostics.add(Code.ST110, key, """
                        `%s` cannot be set in `extra`, which is only for fields that newer versions of nats-server add.

                        Use the key that the topology has for it, or remove it.""", name);
            } else if (version != null
                    && KnownVersions.findAssumedEquivalent(version).isEmpty()) {
                diagnostics.add(Code.ST111, key, """
                        nats-server %s will reject or ignore `%s`: it has no such setting.

                        Check the spelling, and `cluster.server_version`.""", version, name);
            }
        }
    }
}
