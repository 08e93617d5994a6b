package io.stretchc.importer.deployment;

import io.stretchc.compiler.conf.ConfException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Splits command lines and shell scripts into words, by the quoting rules of a shell. */
final class CommandSplitter {
    /** The word that stands for a redirection or a pipe in a script. */
    static final String REDIRECTION = ">";

    /** Matches the removal of everything up to or from a delimiter, as in <code>${HOSTNAME##*-}</code>. */
    private static final Pattern REMOVAL = Pattern.compile(
            "\\{(?<name>[A-Za-z_]\\w*+)(?:(?<prefix>##?)\\*(?<after>[-._])|(?<suffix>%%?)(?<before>[-._])\\*)}");

    private final String text;
    private final String separators;
    private final @Nullable Interpolation variables;
    private final Consumer<List<String>> commands;
    private final List<String> words = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private boolean isInWord;
    private int position;

    private CommandSplitter(
            String text, String separators, @Nullable Interpolation variables, Consumer<List<String>> commands) {
        this.commands = commands;
        this.text = text;
        this.separators = separators;
        this.variables = variables;
    }

    /** Splits a line in which only quotes and backslashes are special. */
    static List<String> splitLine(String line) throws ConfException {
        return firstCommandOf(line, "");
    }

    /** Splits a {@code command} of Compose, which ignores everything from the first unquoted shell operator. */
    static List<String> splitComposeCommand(String line) throws ConfException {
        return firstCommandOf(line, ";&|<>");
    }

    /** Passes each command of a script to a consumer, which may set variables before the next one is expanded. */
    static void splitScript(String script, Interpolation variables, Consumer<List<String>> consumer)
            throws ConfException {
        new CommandSplitter(script, ";&\n", variables, consumer).split();
    }

    private static List<String> firstCommandOf(String line, String separators) throws ConfException {
        var commands = new ArrayList<List<String>>();
        new CommandSplitter(line, separators, null, commands::add).split();
        return commands.get(0);
    }

    private void split() throws ConfException {
        while (position < text.length()) {
            char character = text.charAt(position++);
            if (separators.indexOf(character) >= 0) {
                endCommand();
            } else if (Character.isWhitespace(character)) {
                endWord();
            } else if (character == '\'') {
                append(readUntil('\''));
            } else if (character == '"') {
                readDoubleQuoted();
            } else if (character == '\\') {
                readEscaped();
            } else if (variables == null) {
                append(String.valueOf(character));
            } else {
                readInScript(character, variables);
            }
        }
        endCommand();
    }

    private void readInScript(char character, Interpolation interpolation) throws ConfException {
        if (character == '#' && !isInWord) {
            readUntil('\n');
            endCommand();
        } else if ("<>|".indexOf(character) >= 0) {
            endWord();
            words.add(REDIRECTION);
        } else if (character == '$' || character == '`') {
            appendUnquoted(readSubstitution(character, interpolation));
        } else {
            append(String.valueOf(character));
        }
    }

    /** A shell splits the value of an unquoted variable into words. */
    private void appendUnquoted(String value) {
        if (UnknownText.isIn(value)) {
            append(value);
            return;
        }
        for (int i = 0; i < value.length(); i++) {
            if (Character.isWhitespace(value.charAt(i))) {
                endWord();
            } else {
                append(value.substring(i, i + 1));
            }
        }
    }

    private void readDoubleQuoted() throws ConfException {
        isInWord = true;
        while (position < text.length() && text.charAt(position) != '"') {
            char character = text.charAt(position++);
            if (character == '\\' && (variables == null || isNext("\"\\$`\n"))) {
                readEscaped();
            } else if (variables != null && (character == '$' || character == '`')) {
                append(readSubstitution(character, variables));
            } else {
                word.append(character);
            }
        }
        position++;
    }

    /** Reads a variable or a command. The output of any command but {@code hostname} is unknown. */
    private String readSubstitution(char first, Interpolation interpolation) throws ConfException {
        if (first == '`' || isNext("(")) {
            String command =
                    readUntil(first == '`' ? '`' : ')').replaceFirst("^\\(", "").strip();
            return command.equals("hostname")
                    ? interpolation.expand("$" + ServerEnvironment.HOSTNAME)
                    : UnknownText.of("(...)");
        }
        if (isNext("@*$0123456789")) {
            return UnknownText.of(String.valueOf(text.charAt(position++)));
        }
        Matcher removal = REMOVAL.matcher(text).region(position, text.length());
        if (removal.lookingAt()) {
            position = removal.end();
            return removeAffix(interpolation.expand("$" + removal.group("name")), removal);
        }
        Interpolation.Substitution substitution = interpolation.substituteAt(text, position - 1);
        position = substitution.end();
        return substitution.value();
    }

    /** A doubled operator removes as much as it can, and a single one as little. */
    private static String removeAffix(String value, Matcher removal) {
        boolean isPrefix = removal.group("prefix") != null;
        String delimiter = removal.group(isPrefix ? "after" : "before");
        boolean usesLastDelimiter = "##".equals(removal.group("prefix")) || "%".equals(removal.group("suffix"));
        int index = usesLastDelimiter ? value.lastIndexOf(delimiter) : value.indexOf(delimiter);
        if (index < 0 || UnknownText.isIn(value)) {
            return value;
        }
        return isPrefix ? value.substring(index + 1) : value.substring(0, index);
    }

    /** Only a shell joins lines at a backslash. */
    private void readEscaped() {
        if (position < text.length()) {
            char escaped = text.charAt(position++);
            if (escaped != '\n' || variables == null) {
                append(String.valueOf(escaped));
            }
        }
    }

    private boolean isNext(String characters) {
        return position < text.length() && characters.indexOf(text.charAt(position)) >= 0;
    }

    private String readUntil(char closing) {
        int found = text.indexOf(closing, position);
        int end = found < 0 ? text.length() : found;
        String inside = text.substring(position, end);
        position = end + 1;
        return inside;
    }

    private void append(String part) {
        word.append(part);
        isInWord = true;
    }

    private void endWord() {
        if (isInWord) {
            words.add(word.toString());
        }
        word.setLength(0);
        isInWord = false;
    }

    private void endCommand() {
        endWord();
        commands.accept(List.copyOf(words));
        words.clear();
    }
}
