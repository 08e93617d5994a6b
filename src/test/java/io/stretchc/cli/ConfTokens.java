package io.stretchc.cli;

import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A tokenizer for the part of nats-server's configuration grammar that stretchc writes (conf/lex.go, the same from 2.9
 * to 2.15). It shares no code with stretchc. It works on bytes, since NUL ends the server's input and {@code \x}
 * produces a byte. It fails where the server would, and on bare words other than names, numbers and variables.
 */
final class ConfTokens {
    private static final String SEPARATORS = "\n\r \t;,";
    private static final Pattern AFTER_VALUE = Pattern.compile("[ \t]*([;,}\r#].*)?", Pattern.DOTALL);
    private static final Pattern WORD = Pattern.compile("[A-Za-z]+|-?[0-9]+(\\.[0-9]+)?|\\$[A-Za-z_][A-Za-z0-9_]*");

    private final byte[] input;
    private final List<Token> tokens = new ArrayList<>();
    private int position;

    /** The kind of a token. Brackets have an empty text. */
    enum Kind {
        KEY,
        STRING,
        BARE,
        INCLUDE,
        MAP,
        LIST,
        END
    }

    /** A token, with escape sequences resolved. */
    record Token(Kind kind, String text) {}

    private ConfTokens(String text) {
        this.input = text.getBytes(StandardCharsets.UTF_8);
    }

    static List<Token> of(String text) {
        var reader = new ConfTokens(text);
        reader.readFile();
        return reader.tokens;
    }

    private void readFile() {
        skip(SEPARATORS);
        while (position < input.length) {
            readEntry();
            skip(SEPARATORS);
        }
    }

    private void readMap() {
        skip(SEPARATORS);
        while (peek() != '}') {
            if (position >= input.length) {
                throw syntaxError("the file ends inside a map");
            }
            readEntry();
            skip(SEPARATORS);
        }
        position++;
        add(Kind.END, "");
    }

    private void readEntry() {
        String key = isAtQuote() ? readRawString() : readBareWord(":= \t\n\r{");
        boolean quoted = input[position - 1] == '"' || input[position - 1] == '\'';
        if (key.equalsIgnoreCase("include") && !quoted) {
            skip(" \t");
            add(Kind.INCLUDE, isAtQuote() ? readRawString() : readBareWord("\n\r;} \t"));
        } else {
            add(Kind.KEY, key);
            skip(" \t\n\r");
            if (peek() == ':' || peek() == '=') {
                position++;
            }
            skip(" \t");
            readValue();
        }
        String rest = restOfLine();
        if (!AFTER_VALUE.matcher(rest).matches()) {
            throw syntaxError("something follows a value: " + rest);
        }
    }

    private void readValue() {
        switch (peek()) {
            case '{' -> {
                position++;
                add(Kind.MAP, "");
                readMap();
            }
            case '[' -> {
                position++;
                add(Kind.LIST, "");
                readList();
            }
            case '"' -> add(Kind.STRING, readEscapedString());
            case '\'' -> add(Kind.STRING, readRawString());
            default -> {
                String word = readBareWord("\n\r;,]} \t");
                if (!WORD.matcher(word).matches()) {
                    throw syntaxError("a bare word that is no name, number or variable: " + word);
                }
                add(Kind.BARE, word);
            }
        }
    }

    private void readList() {
        while (true) {
            skip("\n\r \t,");
            if (peek() == ']') {
                position++;
                add(Kind.END, "");
                return;
            }
            readValue();
        }
    }

    /** Reads up to the closing quote without resolving escapes, as for keys, includes and single quotes. */
    private String readRawString() {
        byte close = input[position++];
        int from = position;
        while (byteAt(position) != close) {
            position++;
        }
        return new String(input, from, position++ - from, StandardCharsets.UTF_8);
    }

    private String readEscapedString() {
        var text = new ByteArrayOutputStream();
        position++;
        for (byte b = byteAt(position++); b != '"'; b = byteAt(position++)) {
            if (b != '\\') {
                text.write(b);
                continue;
            }
            byte escape = byteAt(position++);
            switch (escape) {
                case 't' -> text.write('\t');
                case 'n' -> text.write('\n');
                case 'r' -> text.write('\r');
                case '"', '\\' -> text.write(escape);
                case 'x' -> {
                    text.write(Integer.parseInt(new String(input, position, 2, StandardCharsets.US_ASCII), 16));
                    position += 2;
                }
                default -> throw syntaxError("an escape that is none: " + (char) escape);
            }
        }
        return text.toString(StandardCharsets.UTF_8);
    }

    private String readBareWord(String ends) {
        int from = position;
        while (position < input.length && ends.indexOf(input[position]) < 0) {
            byteAt(position++);
        }
        if (position == from) {
            throw syntaxError("a word is missing");
        }
        return new String(input, from, position - from, StandardCharsets.UTF_8);
    }

    /** Skips these characters and comments. */
    private void skip(String characters) {
        while (position < input.length) {
            boolean comment = input[position] == '#'
                    || (input[position] == '/' && position + 1 < input.length && input[position + 1] == '/');
            if (comment) {
                while (position < input.length && input[position] != '\n' && input[position] != '\r') {
                    position++;
                }
            } else if (characters.indexOf(input[position]) >= 0) {
                position++;
            } else {
                return;
            }
        }
    }

    private boolean isAtQuote() {
        return peek() == '"' || peek() == '\'';
    }

    private byte peek() {
        return position < input.length ? input[position] : 0;
    }

    private byte byteAt(int index) {
        if (index >= input.length || input[index] == 0) {
            throw syntaxError("the input ends too early");
        }
        return input[index];
    }

    private String restOfLine() {
        int end = position;
        while (end < input.length && input[end] != '\n') {
            end++;
        }
        return new String(input, position, end - position, StandardCharsets.UTF_8);
    }

    private void add(Kind kind, String text) {
        tokens.add(new Token(kind, text));
    }

    private IllegalArgumentException syntaxError(String what) {
        return new IllegalArgumentException(what + " (byte " + position + ")");
    }
}
