package io.stretchc.compiler.conf;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.compiler.conf.ConfBlock.Place;
import io.stretchc.compiler.conf.ConfBlock.Unset;
import io.stretchc.language.diag.Messages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads configurations as nats-server does (conf/lex.go and conf/parse.go, alike from 2.9 to 2.15): names end at a blank, `=`
 * or `:`; values without quotes may be numbers, sizes, booleans or variables; an included file is read on its own, and its
 * settings stand where the line stood. A variable is a setting that was read before in one of the blocks around it, or else an
 * environment variable.
 */
public final class ConfReader {
    private static final int DEEPEST = 100;

    /** A date, an address, a number with a point, and a whole number or a size; only these may end before any character. */
    private static final Pattern NUMBER = Pattern.compile("""
            \\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ
            | -?\\d++\\.\\d++(\\.[0-9.:-]*+)?
            | -?\\d++([kmgtpeKMGTPE][biBI]*+)?(?=[\\x20\\t\\r\\n,;}]|\\z)
            | -\\d++(?![kmgtpeKMGTPE.])
            """, Pattern.COMMENTS);

    /** What a value without quotes cannot contain. */
    private static final String ENDS = " \t\r\n;,]}'";

    private static final String GLUED =
            " nats-server takes the `]` behind a number for a part of the value: put a blank before it.";
    private static final Pattern SIZE = Pattern.compile("-?\\d++([kmgtpeKMGTPE][biBI]*+)?");

    private final Files files;
    private final UnaryOperator<@Nullable String> environment;
    private final Map<String, ConfBlock> included = new HashMap<>();
    private final Map<String, String> texts = new HashMap<>();
    private final Set<String> unread = new HashSet<>();
    private final Map<String, String> broken = new TreeMap<>();
    private boolean certain = true;

    /** The files and the variables that are being read, the innermost first. */
    private final Deque<String> reading = new ArrayDeque<>();

    private final Deque<String> variables = new ArrayDeque<>();

    /** Gives the texts of included files. */
    @FunctionalInterface
    public interface Files {
        /** The text of a file, by its path from where the server runs; null if it is not at hand. */
        @Nullable
        String text(String path) throws ConfException;
    }

    /**
     * A reader.
     *
     * @param environment the value of an environment variable; null if it is not set
     */
    public ConfReader(Files files, UnaryOperator<@Nullable String> environment) {
        this.files = files;
        this.environment = environment;
    }

    /** A reader of compiled configurations, all of which include this text. */
    public static ConfReader compiled(String accounts, UnaryOperator<@Nullable String> environment) {
        return new ConfReader(path -> path.endsWith("accounts.conf") ? accounts : null, environment);
    }

    /** A reader of a text that stands alone. */
    public static ConfReader plain() {
        return new ConfReader(path -> null, variable -> null);
    }

    /**
     * Reads a configuration.
     *
     * @param file its path, from which those of included files go out
     */
    public ConfBlock read(String file, String text) throws ConfException {
        reading.clear();
        reading.push(file);
        return new Text(file, text).read();
    }

    /**
     * Returns whether a server reads the same from everything that was read so far, to the byte: there was no value that only the
     * server knows, and none whose form in JSON is doubtful.
     */
    public boolean certain() {
        return certain;
    }

    /** The included files that were not at hand. */
    public Set<String> unread() {
        return unread;
    }

    /**
     * The environment variables whose values no server can read, as sentences with the first place, cause and way out. Their values
     * count as unknown. The sentences show nothing of the values, which may be secret.
     */
    public Collection<String> broken() {
        return broken.values();
    }

    /** One text. Blocks that are being read are on a stack, the innermost first. */
    private final class Text {
        private final String file;
        private final String text;
        private final Deque<ConfBlock> around = new ArrayDeque<>();
        private int at;
        private int counted;
        private int line = 1;

        Text(String file, String text) {
            this.file = file;
            this.text = text;
        }

        ConfBlock read() throws ConfException {
            var top = new ConfBlock();
            blanks(true);
            boolean braces = next() == '{';
            at += braces ? 1 : 0;
            entries(top, braces, true);
            if (braces) {
                blanks(true);
            }
            if (!text.substring(at).isBlank()) {
                throw fault(at, "nothing can follow the last `}`.");
            }
            return top;
        }

        /** The next character; 0 at the end of the text, and nats-server takes a 0 for the end. */
        private char next() {
            return at < text.length() ? text.charAt(at) : 0;
        }

        private void enter(ConfBlock block) throws ConfException {
            around.push(block);
            if (around.size() > DEEPEST) {
                throw fault(at, "blocks are nested deeper than %s.", DEEPEST);
            }
        }

        /**
         * Reads settings.
         *
         * @param top whether they are those of the file itself, each of which has its value on the line of its `:`
         */
        private void entries(ConfBlock block, boolean inBraces, boolean top) throws ConfException {
            int from = at;
            enter(block);
            for (blanks(true); next() != '}' && next() != 0; blanks(true)) {
                entry(block, top);
                ended(inBraces ? "}" : "", inBraces ? ",;" : ",;}");
            }
            if (inBraces && next() == 0) {
                throw fault(from, "the block that begins here has no end.");
            }
            at += next() == '}' ? 1 : 0;
            around.pop();
        }

        private void entry(ConfBlock block, boolean top) throws ConfException {
            int from = at;
            boolean quoted = next() == '"' || next() == '\'';
            String name = quoted ? upTo(String.valueOf(next())) : name();
            if (!quoted && Character.isWhitespace(next()) && name.equalsIgnoreCase("include")) {
                include(block, from);
                return;
            }
            certain &= name.chars().allMatch(c -> c >= ' ' && c < 0x7f);
            spaces();
            if (next() == ':' || next() == '=') {
                int separator = at++;
                spaces();
                if (top && word(separator, "\r\n").length() < at - separator) {
                    throw fault(from, "the value of `%s` must begin on the same line.", name);
                }
            }
            if (at == text.length() || next() == '}') {
                throw fault(from, "the setting `%s` has no value.", name);
            }
            String variable = next() == '$' ? word(at) : "";
            boolean refers = !variable.isEmpty() && !variable.startsWith("$2a$");
            boolean outside = refers && around.stream().noneMatch(b -> b.containsKey(variable.substring(1)));
            var place = new Place(file, line(from), refers ? variable.substring(1) : null, outside);
            block.put(pooled(name), value(), place);
        }

        /** A name without quotes: it ends at a blank, {@code =} or {@code :}, and nowhere else. */
        private String name() throws ConfException {
            String name = word(at, " \t\r\n:=");
            if (name.isEmpty() || ",;]/".indexOf(name.charAt(0)) >= 0) {
                throw fault(at, "a name is missing before `%s`.", text.charAt(at));
            }
            at += name.length();
            return name;
        }

        /** Reads what must stand between a value and the next one: a new line or a separator. */
        private void ended(String closing, String separators) throws ConfException {
            blanks(false);
            if (next() == 0 || closing.indexOf(next()) >= 0) {
                return;
            }
            if ((separators + "\r\n").indexOf(next()) < 0) {
                throw fault(at, "a value ends before `%s`, and neither a comma nor a new line follows it.", next());
            }
            at++;
        }

        private void include(ConfBlock block, int from) throws ConfException {
            while (next() == ' ' || next() == '\t') {
                at++;
            }
            boolean quoted = next() == '"' || next() == '\'';
            String name = quoted ? upTo(String.valueOf(next())) : word(at);
            at += quoted ? 0 : name.length();
            if (name.isEmpty()) {
                throw fault(from, "`include` names no file.");
            }
            int slash = file.lastIndexOf('/');
            String path = (slash < 0 ? "" : file.substring(0, slash + 1)) + name.replaceFirst("^(\\./)+", "");
            if (!included.containsKey(path)) {
                if (reading.contains(path) || reading.size() > DEEPEST) {
                    throw fault(from, "the file `%s` includes itself.", name);
                }
                String content = files.text(path);
                if (content == null) {
                    certain = false;
                    unread.add(path);
                    Object before = block.get("include");
                    block.put("include", before == null ? name : before + ", " + name, place(from));
                    return;
                }
                reading.push(path);
                included.put(path, new Text(path, content).read());
                reading.pop();
            }
            ConfBlock content = Objects.requireNonNull(included.get(path));
            content.forEach((key, value) -> {
                block.put(key, value, content.place(key));
                if (content.referred(key)) {
                    block.refer(key);
                }
            });
        }

        private Object value() throws ConfException {
            int from = at;
            Object value = read(from);
            if (value instanceof String read && read.indexOf('\uFFFD') >= 0) {
                throw fault(from, "this value is not UTF-8 text. Save the file as UTF-8.");
            }
            return value;
        }

        private Object read(int from) throws ConfException {
            return switch (next()) {
                case '{' -> block();
                case '[' -> list(from);
                case '"' -> quoted(from);
                case '\'' -> {
                    String value = upTo("'");
                    certain &= value.chars().allMatch(c -> c >= ' ' && c != 0x7f);
                    yield pooled(value);
                }
                case '(' -> {
                    certain = false;
                    yield upTo("\n)") + "\n";
                }
                case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> number(from);
                default -> {
                    String word = word(at);
                    if (word.isEmpty()) {
                        throw fault(from, "a value is missing here.");
                    }
                    yield word.indexOf('\\') < 0 ? scalar(unquoted(word), from) : pooled(unescaped());
                }
            };
        }

        private ConfBlock block() throws ConfException {
            at++;
            var block = new ConfBlock();
            entries(block, true, false);
            return block;
        }

        private List<Object> list(int from) throws ConfException {
            at++;
            var list = new ArrayList<Object>();
            enter(new ConfBlock());
            for (blanks(true); next() != ']'; blanks(true)) {
                if (next() == 0) {
                    boolean glued = !list.isEmpty()
                            && list.get(list.size() - 1).toString().matches("\\d+]");
                    throw fault(from, "the list that begins here has no end.%s", glued ? GLUED : "");
                }
                if (next() == ',') {
                    throw fault(at, "a value is missing before `,`.");
                }
                list.add(value());
                ended("]", ",");
            }
            at++;
            around.pop();
            return list;
        }

        /**
         * Reads a value that begins like a number. A whole number before {@code ]} is none: there, the bracket belongs to the
         * text.
         */
        private Object number(int from) throws ConfException {
            Matcher number = NUMBER.matcher(text).region(from, text.length());
            if (number.lookingAt()) {
                at = number.end();
                Object value = Numbers.read(number.group());
                certain &= !(value instanceof Double) && !number.group().endsWith("Z");
                return value == null ? pooled(number.group()) : value;
            }
            Matcher size = SIZE.matcher(text).region(from, text.length());
            if (!size.lookingAt() || ".-".indexOf(text.charAt(size.end())) >= 0) {
                throw fault(from, "what begins here is neither a number nor a date. Write a text in quotes.");
            }
            int rest = size.end() + (size.group(1) == null ? 1 : 0);
            String word = text.substring(from, rest) + word(rest);
            return pooled(word.indexOf('\\') < 0 ? unquoted(word) : unescaped());
        }

        private Object scalar(String word, int from) throws ConfException {
            if (word.charAt(0) == '$') {
                return word.startsWith("$2a$") ? word : variable(word.substring(1), from);
            }
            return switch (word.toLowerCase(Locale.ROOT)) {
                case "true", "yes", "on" -> true;
                case "false", "no", "off" -> false;
                default -> pooled(word);
            };
        }

        private Object variable(String name, int from) throws ConfException {
            for (ConfBlock block : around) {
                Object value = block.get(name);
                if (value != null) {
                    block.refer(name);
                    return value;
                }
            }
            String value = environment.apply(name);
            if (variables.contains(name)) {
                throw fault(from, "the variable `%s` refers to itself.", name);
            }
            if (value != null && !value.isBlank()) {
                variables.push(name);
                try {
                    Object read = new Text("$" + name, "value=" + value).read().get("value");
                    return read == null ? "" : read;
                } catch (ConfException e) {
                    broken.putIfAbsent(name, Messages.text("""
                            %s: nats-server cannot read the value of the environment variable `%s`: without quotes, it
                            takes blanks, commas, brackets and `$` in it for a part of the configuration. Put quotes into
                            the value, as in %s='"..."', with a backslash before each `"` and `\\` inside.
                            """, place(from), name, Messages.plain(name)));
                } finally {
                    variables.pop();
                }
            }
            certain = false;
            return new Unset(name);
        }

        /** The text from here up to the first of these characters. */
        private String word(int from, String ends) {
            int end = from;
            while (end < text.length() && ends.indexOf(text.charAt(end)) < 0) {
                end++;
            }
            return text.substring(from, end);
        }

        /** The text up to where a value without quotes ends. */
        private String word(int from) {
            return word(from, ENDS);
        }

        /** Goes to the end of a value without quotes. A single quote there belongs to it. */
        private String unquoted(String word) {
            at += word.length();
            at += next() == '\'' ? 1 : 0;
            return word;
        }

        /** A value without quotes has the escapes of one in double quotes, and is always a text then. */
        private String unescaped() throws ConfException {
            String value = escaped(ENDS);
            unquoted("");
            return value;
        }

        /** The text in quotes that know no escapes. */
        private String upTo(String closing) throws ConfException {
            int end = text.indexOf(closing, at + 1);
            if (end < 0) {
                String what = closing.length() == 1 ? "closing `" + closing + "`" : "`)` on a line of its own";
                throw fault(at, "the text that begins here has no %s.", what);
            }
            String inside = text.substring(at + 1, end);
            at = end + closing.length();
            return inside;
        }

        private String quoted(int from) throws ConfException {
            at++;
            String value = escaped("\"");
            if (at++ == text.length()) {
                throw fault(from, "the text that begins here has no closing `\"`.");
            }
            return pooled(value);
        }

        /** The text up to one of these characters, with what its escapes stand for. */
        private String escaped(String ends) throws ConfException {
            var out = new StringBuilder();
            while (at < text.length() && ends.indexOf(text.charAt(at)) < 0) {
                char c = text.charAt(at++);
                certain &= c >= ' ' && c != 0x7f;
                out.append(c == '\\' ? escape() : c);
            }
            return out.toString();
        }

        private char escape() throws ConfException {
            char c = at < text.length() ? text.charAt(at++) : ' ';
            int known = "\"\\tnr".indexOf(c);
            certain &= known == 0 || known == 1;
            if (known >= 0) {
                return "\"\\\t\n\r".charAt(known);
            }
            String digits = text.substring(at, Math.min(at + 2, text.length()));
            if (c != 'x' || !digits.matches("[0-9A-Fa-f]{2}")) {
                throw fault(at - 1, "nats-server knows no escape `%s`.", "\\" + c);
            }
            at += 2;
            return (char) Integer.parseInt(digits, 16);
        }

        /** Skips white space. */
        private void spaces() {
            while (at < text.length() && Character.isWhitespace(text.charAt(at))) {
                at++;
            }
        }

        /** Skips white space and comments, on this line or also below. */
        private void blanks(boolean lines) {
            while (at < text.length()) {
                char c = text.charAt(at);
                if (c == '#' || text.startsWith("//", at)) {
                    at += word(at, "\r\n").length();
                } else if (lines ? Character.isWhitespace(c) : c == ' ' || c == '\t') {
                    at++;
                } else {
                    return;
                }
            }
        }

        private Place place(int position) {
            return new Place(file, line(position), null, false);
        }

        /** The line of a position; positions are asked for in nearly the order of the text. */
        private int line(int position) {
            if (position < counted) {
                counted = 0;
                line = 1;
            }
            for (; counted < position; counted++) {
                line += text.charAt(counted) == '\n' ? 1 : 0;
            }
            return line;
        }

        @FormatMethod
        private ConfException fault(int position, @FormatString String why, Object... values) {
            return new ConfException(file, line(Math.min(position, text.length())), Messages.text(why, values));
        }
    }

    /** The same text, kept once. */
    private String pooled(String text) {
        String known = texts.putIfAbsent(text, text);
        return known == null ? text : known;
    }
}
