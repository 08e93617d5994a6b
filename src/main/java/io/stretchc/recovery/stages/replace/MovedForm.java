package io.stretchc.recovery.stages.replace;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.stretchc.compiler.compile.StreamEdit;
import io.stretchc.compiler.compile.StreamSettingChange;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.StreamId;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * The configuration of a stream in its new account, until its move is complete. Its metadata names the stream that moves.
 *
 * @param form that of the open stream
 */
public record MovedForm(ReplacementForm form) {
    private static final String METADATA = "metadata";
    private static final String ORIGIN_KEY = "stretchc.moved_from";

    /** Returns the form of a copy. */
    public static MovedForm of(ReplacementForm original, StreamId origin) {
        return new MovedForm(edit(original, metadata -> metadata.put(ORIGIN_KEY, origin.path())));
    }

    public Optional<StreamId> findOrigin() {
        return Optional.ofNullable(JsonText.parseOrMissing(form.json())
                        .path(METADATA)
                        .path(ORIGIN_KEY)
                        .textValue())
                .flatMap(FormerName::parse);
    }

    /** Returns the form in which it is restored. An interest stream would discard messages until it has its consumers. */
    public ReplacementForm parked() {
        String json = form.asPromoted().json();
        StreamSettingChange toLimits = StreamEdit.toLimitsRetention();
        return new ReplacementForm(
                StreamEdit.toInterestRetention().isAppliedIn(json) ? StreamEdit.apply(json, List.of(toLimits)) : json);
    }

    /** Returns the form of a stream whose move is complete. */
    public ReplacementForm finished() {
        return edit(form.finished(), metadata -> metadata.remove(ORIGIN_KEY));
    }

    private static ReplacementForm edit(ReplacementForm form, Consumer<ObjectNode> editOfMetadata) {
        ObjectNode config = JsonText.parseOrMissing(form.json()).deepCopy();
        editOfMetadata.accept(config.withObjectProperty(METADATA));
        return new ReplacementForm(JsonText.toLine(config));
    }
}
