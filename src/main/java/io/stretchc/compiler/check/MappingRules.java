package io.stretchc.compiler.check;

import io.stretchc.compiler.resolve.ResolvedTopology;
import io.stretchc.language.diag.Code;
import io.stretchc.language.diag.Path;
import io.stretchc.language.jetstream.Subjects;
import io.stretchc.language.syntax.Diagnostics;
import io.stretchc.language.topology.AccountSpec.Mapping;
import io.stretchc.language.topology.ServerVersion;
import io.stretchc.language.topology.Setting;
import io.stretchc.release.KnownSettings;
import io.stretchc.release.ServerFact;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;

/** Checks subject mappings, of accounts and in {@code extra}, as nats-server does at startup. */
record MappingRules(ServerVersion version, Diagnostics diagnostics) {
    private static final int FULL_WEIGHT = 100;

    /** A mapping with the positions of its parts. */
    private record Located(Mapping mapping, Path subject, Path to, Path weight) {}

    static void check(ResolvedTopology topology, Diagnostics diagnostics) {
        ServerVersion version = topology.backbone().version();
        if (version != null) {
            var rules = new MappingRules(version, diagnostics);
            topology.clusters()
                    .forEach(c -> c.settingsPath()
                            .child("accounts")
                            .forEachItem(
                                    c.access().accounts(),
                                    (a, path) -> rules.checkDeclared(a.mappings(), path.child("mappings"))));
        }
    }

    private void checkDeclared(List<Mapping> mappings, Path path) {
        var located = new ArrayList<Located>();
        path.forEachItem(
                mappings,
                (mapping, at) ->
                        located.add(new Located(mapping, at.child("subject"), at.child("to"), at.child("weight"))));
        checkMappings(located);
    }

    /** Checks the mappings among the extra settings of a block, given by its name in {@link KnownSettings}. */
    void checkExtra(String block, Setting.Block extra, Path path) {
        for (Setting.Entry entry : extra.entries()) {
            if (KnownSettings.canonicalName(block, entry).equals("mappings")
                    && entry.value() instanceof Setting.Block subjects) {
                checkMappings(locate(subjects, path.child(entry.name())));
            }
        }
    }

    private static List<Located> locate(Setting.Block subjects, Path path) {
        var located = new ArrayList<Located>();
        for (Setting.Entry subject : subjects.entries()) {
            Path at = path.child(subject.name());
            for (Setting destination : subject.value().asList()) {
                readMapping(subject.name(), destination)
                        .ifPresent(mapping -> located.add(new Located(mapping, at.key(), at, at)));
            }
        }
        return located;
    }

    /** Returns empty for a variable, and for a value of the wrong type, which {@link ExtraTypeRules} reports. */
    private static Optional<Mapping> readMapping(String subject, Setting destination) {
        if (destination instanceof Setting.Text to) {
            return Optional.of(new Mapping(subject, to.value(), FULL_WEIGHT, null, null));
        }
        if (!(destination instanceof Setting.Block written)) {
            return Optional.empty();
        }
        Setting.Block settings = KnownSettings.withCanonicalNames("destination", written);
        String percent = settings.get("weight") instanceof Setting.Literal number
                ? number.value()
                : settings.text("weight").orElse("").replace("%", "");
        int weight = percent.matches("100|\\d{1,2}") ? Integer.parseInt(percent) : 0;
        String cluster = settings.text("cluster").orElse(null);
        return settings.text("destination").map(to -> new Mapping(subject, to, weight, cluster, null));
    }

    private void checkMappings(List<Located> mappings) {
        var weights = new HashMap<String, Integer>();
        var destinations = new HashSet<List<String>>();
        boolean perCluster = ServerFact.MAPPINGS_PER_CLUSTER.isTrueFor(version);
        for (Located at : mappings) {
            Mapping mapping = at.mapping();
            if (mapping.subject().isEmpty() || mapping.to().isEmpty()) {
                continue; // The schema check has reported it.
            }
            if (!Subjects.isValid(mapping.subject()) || mapping.subject().indexOf('"') >= 0) {
                diagnostics.add(Code.ST102, at.subject(), """
                        The mapping subject `%s` is not valid.

                        Separate tokens with dots, without spaces or quotes. `*` must be a complete token, and `>`
                        the last one.""", mapping.subject());
                continue;
            }
            new SubjectTransform(mapping.subject(), mapping.to())
                    .findMappingError(version)
                    .ifPresent(
                            error -> diagnostics.add(Code.ST102, at.to(), """
                            Subject `%s` cannot be mapped to `%s`: %s.

                            Use `{{wildcard(1)}}` for the token that matches the first `*`. End both subjects with `>`,
                            or neither.""", mapping.subject(), mapping.to(), error));
            String subjectAndSite = mapping.subject() + " " + mapping.site();
            int sum = weights.merge(
                    subjectAndSite + (perCluster ? " " + mapping.cluster() : ""), mapping.weight(), Integer::sum);
            if (sum > FULL_WEIGHT && sum - mapping.weight() <= FULL_WEIGHT) {
                diagnostics.add(Code.ST102, at.weight(), """
                        The mapping weights for subject `%s` add up to %s.

                        Set `weight` on each mapping so that the total is at most 100.""", mapping.subject(), sum);
            } else if (!destinations.add(List.of(subjectAndSite, mapping.to()))) {
                diagnostics.add(Code.ST102, at.to(), """
                        Subject `%s` is mapped to `%s` twice.

                        Remove one of the two mappings.""", mapping.subject(), mapping.to());
            }
        }
    }
}
