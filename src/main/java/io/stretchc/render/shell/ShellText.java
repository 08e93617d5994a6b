package io.stretchc.render.shell;

import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;
import io.stretchc.platform.text.Messages;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.stream.Collectors;

/** Quotes the words of a shell runbook, so that the shell never interprets a name. */
public final class ShellText {
    private ShellText() {}

    /** Quotes a text for the operator as one shell word. */
    public static String quoteMessage(String text) {
        return ShellWord.quote(Messages.escapeControls(text));
    }

    /** Returns a string as nats-server writes it in JSON, with its double quotes. */
    static String toServerJson(String text) {
        return JsonText.escapeLikeGo(JsonResult.line(text));
    }

    /** Escapes a name as nats-server does in JSON, and quotes it as one shell word. Scripts search replies for it. */
    public static String quoteName(String name) {
        return ShellWord.quote(escapeName(name));
    }

    static String escapeName(String name) {
        String json = toServerJson(name);
        return json.substring(1, json.length() - 1);
    }

    /** Quotes each server name as by {@link #quoteName}. */
    public static String quoteNames(List<ServerName> servers) {
        return servers.stream().map(server -> quoteName(server.text())).collect(Collectors.joining(" "));
    }

    /** Returns a line that repeats a command until it succeeds, within the timeout of the step. */
    public static String retryLine(Step step, String what, String command) {
        return "await " + step.within().toSeconds() + " " + quoteMessage(what) + " " + command;
    }
}
