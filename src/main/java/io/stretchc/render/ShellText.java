package io.stretchc.render;

import io.stretchc.language.diag.Messages;
import io.stretchc.language.topology.ServerName;
import io.stretchc.platform.json.JsonResult;
import io.stretchc.platform.json.JsonText;
import io.stretchc.recovery.steps.ShellWord;
import io.stretchc.recovery.steps.Step;
import java.util.List;
import java.util.stream.Collectors;

/** Words and calls of a shell runbook, quoted so that the shell never interprets a name. */
final class ShellText {
    private ShellText() {}

    /** A text for the operator, as one word. */
    static String message(String text) {
        return ShellWord.of(Messages.shown(text));
    }

    /** A string as nats-server writes it in JSON, with its quotes. */
    static String json(String text) {
        return JsonText.inGo(JsonResult.line(text));
    }

    /** A name as it stands between the quotes in JSON, as one word. */
    static String name(String name) {
        String json = json(name);
        return ShellWord.of(json.substring(1, json.length() - 1));
    }

    /** The names of servers, each as one word. */
    static String names(List<ServerName> servers) {
        return servers.stream().map(server -> name(server.text())).collect(Collectors.joining(" "));
    }

    /** Repeats a command until it succeeds, within the time limit of the step. */
    static String await(Step step, String what, String command) {
        return "await " + step.within().toSeconds() + " " + message(what) + " " + command;
    }
}
