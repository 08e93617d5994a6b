package io.stretchc.platform.template;

import com.hubspot.jinjava.Jinjava;
import com.hubspot.jinjava.JinjavaConfig;
import com.hubspot.jinjava.interpret.Context;
import com.hubspot.jinjava.interpret.JinjavaInterpreter;
import com.hubspot.jinjava.tree.Node;
import java.util.Map;

/**
 * A Jinja template. Values are never interpreted as templates, and an undefined variable is an error.
 *
 * <p>Jinjava treats the string {@code false} as false, so a template must not test a string that users choose, unless
 * that string is quoted.
 */
public final class Template {
    private final Jinjava engine = new Jinjava(JinjavaConfig.newBuilder()
            .withFailOnUnknownTokens(true)
            .withTrimBlocks(true)
            .withLstripBlocks(true)
            .withNestedInterpretationEnabled(false)
            .withMaxOutputSize(0)
            .build());
    private final Node parsed;

    private Template(String text, boolean html) {
        engine.getGlobalContext().setAutoEscape(html);
        parsed = interpreter(Map.of()).parse(text);
    }

    /** Creates a template that inserts values unchanged. */
    public static Template plain(String text) {
        return new Template(text, false);
    }

    /** Creates a template that HTML-escapes every value. */
    public static Template html(String text) {
        return new Template(text, true);
    }

    /** Renders the template. Not thread-safe. */
    public String render(Map<String, ?> values) {
        JinjavaInterpreter interpreter = interpreter(values);
        String text = interpreter.render(parsed);
        if (!interpreter.getErrors().isEmpty()) {
            throw new IllegalStateException(
                    "a template failed: " + interpreter.getErrors().get(0).getMessage());
        }
        return text;
    }

    /** Shares the engine's global context, because a copy would register all filters again for each of many servers. */
    private JinjavaInterpreter interpreter(Map<String, ?> values) {
        return new JinjavaInterpreter(engine, new Context(engine.getGlobalContext(), values), engine.getGlobalConfig());
    }
}
