package io.stretchc.cli.common;

import io.stretchc.application.session.Console;
import io.stretchc.render.Screen;
import java.util.function.Function;
import java.util.function.Supplier;

/** The choice between text and JSON output. The constants are spelled as the user types them. */
public enum ViewFormat {
    text,
    json;

    /** Prints a result, calling only the renderer for this format. */
    public void print(Console console, Supplier<String> json, Function<Screen, String> text) {
        console.print(this == ViewFormat.json ? json.get() : text.apply(console.screen()));
    }
}
