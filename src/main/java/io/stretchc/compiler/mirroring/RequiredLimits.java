package io.stretchc.compiler.mirroring;

import io.stretchc.language.jetstream.DeclaredSettings;
import io.stretchc.language.topology.SiteName;
import io.stretchc.language.topology.StreamSpec;
import io.stretchc.language.topology.Topology;
import java.util.Optional;

/** The {@code max_bytes} that an account requires of every stream, also of the {@link StreamForms} that have none. */
public record RequiredLimits(Topology topology) {
    private static final String MAX_BYTES = "max_bytes";

    /** Returns a form of a declared stream as its account accepts it. */
    public StreamSpec addTo(StreamSpec form) {
        if (form.config().maxBytes() > 0 || !requiresMaxBytes(form)) {
            return form;
        }
        return topology.streams().stream()
                .filter(declared -> declared.qualifiedName().equals(form.qualifiedName()))
                .findFirst()
                .map(declared -> withLimit(form, declared.config().maxBytes()))
                .orElse(form);
    }

    /** With {@code discard: new}, a promoted stream evicts nothing. A single mirror would stop when it is full. */
    private static StreamSpec withLimit(StreamSpec form, long maxBytes) {
        return form.withSettings(form.config().settings().edit(settings -> {
            settings.put(MAX_BYTES, maxBytes);
            if (form.config().mirror() == null) {
                settings.put("discard", "new");
            }
        }));
    }

    /** Returns the limit of a stream if its mirror must have it, and so can evict messages that the origin still has. */
    public Optional<UnsupportedSetting> findEvicting(StreamSpec declared) {
        if (!requiresMaxBytes(declared)) {
            return Optional.empty();
        }
        DeclaredSettings mirror =
                StreamForms.mirror(declared, new SiteName("any")).config().settings();
        return mirror.isSet(MAX_BYTES) || mirror.isSet("discard")
                ? Optional.empty()
                : Optional.of(
                        new UnsupportedSetting(
                                MAX_BYTES,
                                "its account requires that limit of the mirror too, where it can evict messages with one replica and `discard: old`"));
    }

    private boolean requiresMaxBytes(StreamSpec stream) {
        return topology.access().accounts().stream()
                .anyMatch(account -> account.name().equals(stream.account()) && account.requiresMaxBytes());
    }
}
