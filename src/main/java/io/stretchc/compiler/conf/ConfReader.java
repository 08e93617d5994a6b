package io.stretchc.compiler.conf;

import com.google.errorprone.annotations.FormatMethod;
import com.google.errorprone.annotations.FormatString;
import io.stretchc.compiler.conf.ConfBlock.Location;
import io.stretchc.compiler.conf.ConfBlock.UnresolvedVariable;
import io.stretchc.platform.text.Messages;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Parses configurations as nats-server does (conf/lex.go and conf/parse.go, alike from 2.9 to 2.15).
 *
 * <p>A name ends at white space, {@code =} or {@code :}. An unquoted value may be a number, a size, a boolean or a
 * variable. An included file is parsed on its own, and its settings take the place of the {@code include} line. A
 * variable refers to an earlier setting of an enclosing block, or else to the environment.
 */
public final class ConfReader {
    private static final int MAX_DEPTH = 100;

    /** Matches a date, an IP address, a decimal, an integer or size before a terminator, or a negative integer. */
    private static final Pattern NUMBER = Pattern.compile("""
            \\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\dZ
            | -?\\d++\\.\\d++(\\.[0-9.:-]*+)?
            | -?\\d++([kmgtpeKMGTPE][biBI]*+)?(?=[\\x20\\t\\r\\n,;}]|\\z)
            | -\\d++(?![kmgtpeKMGTPE.])
            """, Pattern.COMMENTS);

    private static final String UNQUOTED_TERMINATORS = " \t\r\n;,]}'";

    private static final String BRACKET_AFTER_NUMBER_HINT =
            " nats-server reads a `]` directly after a number as part of the value. Put a space before it.";
    private static final Pattern SIZE = Pattern.compile("-?\\d++([kmgtpeKMGTPE][biBI]*+)?");

    /** nats-server reads a value with this prefix as a password hash, not as a variable. */
    private static final String BCRYPT_PREFIX = "$2a$";

    private final IncludeSource includes;
    private final UnaryOperator<@Nullable String> environment;
    private final Map<String, ConfBlock> parsedIncludes = new HashMap<>();

    private final Map<String, Location> missingIncludes = new TreeMap<>();
    private final Map<String, Location> unresolvedVariables = new TreeMap<>();
    private final Map<String, UnreadableVariable> unreadableVariables = new TreeMap<>();
    private boolean isExact = true;

    /** The files and variables that are being parsed, innermost first, to detect cycles. */
    private final Deque<String> fileStack = new ArrayDeque<>();

    private final Deque<String> variableStack = new ArrayDeque<>();

    private final ExpandedSize.Meter meter = new ExpandedSize.Meter();

    /** The size of the configuration that is being parsed. */
    private ExpandedSize size = ExpandedSize.NONE;

    /** How many blocks and lists are open, in all files and variables that are being parsed. */
    private int depth;

    private int includedFiles;

    /** Supplies the content of included files. */
    @FunctionalInterface
    public interface IncludeSource {
        /** Returns the text of a file, by its path from the server's working directory; null if it is not available. */
        @Nullable
        String text(String path) throws ConfException;

        /** Returns the path of a file that another includes. nats-server takes even an absolute name as relative. */
        default String locate(String includingFile, String name) throws ConfException {
            return includingFile.substring(0, includingFile.lastIndexOf('/') + 1) + name.replaceFirst("^(\\./)+", "");
        }
    }

    /**
     * Creates a reader.
     *
     * @param environment gives the value of an environment variable, or null if it is not set
     */
    public ConfReader(IncludeSource includes, UnaryOperator<@Nullable String> environment) {
        this.includes = includes;
        this.environment = environment;
    }

    /** Returns a reader for compiled configurations, which include this text as {@code accounts.conf}. */
    public static ConfReader forCompiled(String accounts, UnaryOperator<@Nullable String> environment) {
        return new ConfReader(path -> path.endsWith("accounts.conf") ? accounts : null, environment);
    }

    /** Returns a reader without included files and environment variables. */
    public static ConfReader standalone() {
        return new ConfReader(path -> null, variable -> null);
    }

    /**
     * Parses a configuration.
     *
     * @param file its path, against which included files are resolved
     */
    public ConfBlock read(String file, String text) throws ConfException {
        fileStack.clear();
        fileStack.push(file);
        size = ExpandedSize.NONE;
        depth = 0;
        includedFiles = 0;
        return new Parser(file, text).parse();
    }

    /**
     * Returns whether everything parsed so far is exactly what a server would read: no value is known only to the
     * server, and none has a JSON encoding that might differ in Go.
     */
    public boolean isExact() {
        return isExact;
    }

    /** Returns the number of values in the last configuration, with its variables and includes expanded. */
    public long valueCount() {
        return size.values();
    }

    /** Returns the paths of the included files that were not available, each with the first line that includes it. */
    public Map<String, Location> missingIncludes() {
        return missingIncludes;
    }

    /** Returns the environment variables that have no usable value here, each with its first use. */
    public Map<String, Location> unresolvedVariables() {
        return unresolvedVariables;
    }

    /** Returns the environment variables whose values nats-server could not parse. They stay unresolved. */
    public Collection<UnreadableVariable> unreadableVariables() {
        return unreadableVariables.values();
    }

    /** What ends a sequence of settings. */
    private enum BlockEnd {
        CLOSING_BRACE,
        END_OF_FILE
    }

    /** A recursive-descent parser for one file, or for the value of one environment variable. */
    private final class Parser {
        private final String file;
        private final String text;
        /** The enclosing blocks and lists, innermost first. */
        private final Deque<ConfBlock> openBlocks = new ArrayDeque<>();

        private int position;
        private int linesCountedUpTo;
        private int line = 1;

        Parser(String file, String text) {
            this.file = file;
            this.text = text;
        }

        ConfBlock parse() throws ConfException {
            var top = new ConfBlock();
            count(new ExpandedSize(0, text.length(), 0), 0);
            skipWhitespaceAndComments();
            if (peek() == '{') {
                position++;
                readEntries(top, BlockEnd.CLOSING_BRACE);
                skipWhitespaceAndComments();
            } else {
                readEntries(top, BlockEnd.END_OF_FILE);
            }
            if (!text.substring(position).isBlank()) {
                throw syntaxError(position, SyntaxProblem.TEXT_AFTER_END, "unexpected text after the closing `}`.");
            }
            return top;
        }

        /** Returns the next character, or NUL at the end of the text. nats-server also treats NUL as the end. */
        private char peek() {
            return position < text.length() ? text.charAt(position) : 0;
        }

        private void enter(ConfBlock block) throws ConfException {
            openBlocks.push(block);
            checkDepth(++depth);
        }

        private void leave() {
            openBlocks.pop();
            depth--;
        }

        /** Counts a value each time that a variable or an include repeats it. */
        private void countRepeated(Object value, int start) throws ConfException {
            ExpandedSize repeated = meter.measure(value);
            checkDepth(depth + repeated.depth());
            count(repeated, start);
        }

        private void count(ExpandedSize added, int start) throws ConfException {
            size = size.plus(added);
            if (size.values() > InputLimit.VALUES.maximum()) {
                throw exceeded(InputLimit.VALUES, start);
            }
            if (size.characters() > InputLimit.CHARACTERS.maximum()) {
                throw exceeded(InputLimit.CHARACTERS, start);
            }
        }

        private void checkReferenceDepth(int start) throws ConfException {
            if (fileStack.size() + variableStack.size() > InputLimit.REFERENCE_DEPTH.maximum()) {
                throw exceeded(InputLimit.REFERENCE_DEPTH, start);
            }
        }

        /** The value of a variable has no lines, so the error then names the file that uses it. */
        private ConfException exceeded(InputLimit limit, int start) {
            return new ConfException(
                    variableStack.isEmpty() ? locationAt(start).toString() : fileStack.element(), limit);
        }

        private void checkDepth(int levels) throws ConfException {
            if (levels > MAX_DEPTH) {
                throw syntaxError(
                        position,
                        SyntaxProblem.NESTED_TOO_DEEP,
                        "blocks are nested more than %s levels deep.",
                        MAX_DEPTH);
            }
        }

        private void readEntries(ConfBlock block, BlockEnd end) throws ConfException {
            int start = position;
            enter(block);
            skipWhitespaceAndComments();
            while (peek() != '}' && peek() != 0) {
                readEntry(block);
                if (end == BlockEnd.CLOSING_BRACE) {
                    readSeparator("}", ",;");
                } else {
                    readSeparator("", ",;}");
                }
                skipWhitespaceAndComments();
            }
            if (end == BlockEnd.CLOSING_BRACE && peek() == 0) {
                throw syntaxError(start, SyntaxProblem.UNCLOSED_BLOCK, "this block has no closing `}`.");
            }
            skipIfNext('}');
            leave();
        }

        private void readEntry(ConfBlock block) throws ConfException {
            int start = position;
            boolean quoted = peek() == '"' || peek() == '\'';
            String name = quoted ? readRawUntil(String.valueOf(peek())) : readName();
            if (!quoted && Character.isWhitespace(peek()) && name.equalsIgnoreCase("include")) {
                readInclude(block, start);
                return;
            }
            isExact &= name.chars().allMatch(character -> character >= ' ' && character < 0x7f);
            skipWhitespace();
            if (peek() == ':' || peek() == '=') {
                int separator = position++;
                skipWhitespace();
                boolean topLevel = openBlocks.size() == 1;
                boolean onLaterLine = peekWord(separator, "\r\n").length() < position - separator;
                if (topLevel && onLaterLine) {
                    throw syntaxError(
                            start,
                            SyntaxProblem.VALUE_ON_NEXT_LINE,
                            "the value of `%s` must begin on the same line.",
                            name);
                }
            }
            if (position == text.length() || peek() == '}') {
                throw syntaxError(start, SyntaxProblem.SETTING_WITHOUT_VALUE, "the setting `%s` has no value.", name);
            }
            String variable = peek() == '$' ? peekWord(position) : "";
            boolean isReference = !variable.isEmpty() && !variable.startsWith(BCRYPT_PREFIX);
            boolean fromEnvironment =
                    isReference && openBlocks.stream().noneMatch(b -> b.containsKey(variable.substring(1)));
            var location = new Location(file, line(start), isReference ? variable.substring(1) : null, fromEnvironment);
            block.put(name, readValue(), location);
        }

        /** Reads an unquoted name, which ends only at white space, {@code =} or {@code :}. */
        private String readName() throws ConfException {
            String name = peekWord(position, " \t\r\n:=");
            if (name.isEmpty() || ",;]/".indexOf(name.charAt(0)) >= 0) {
                throw syntaxError(
                        position, SyntaxProblem.MISSING_NAME, "a name is missing before `%s`.", text.charAt(position));
            }
            position += name.length();
            return name;
        }

        /** Reads the line break or separator after a value. None is needed before the closing bracket. */
        private void readSeparator(String closing, String separators) throws ConfException {
            skipRestOfLine();
            if (peek() == 0 || closing.indexOf(peek()) >= 0) {
                return;
            }
            if ((separators + "\r\n").indexOf(peek()) < 0) {
                throw syntaxError(
                        position,
                        SyntaxProblem.MISSING_SEPARATOR,
                        "expected a comma or a line break before `%s`.",
                        peek());
            }
            position++;
        }

        private void readInclude(ConfBlock block, int start) throws ConfException {
            while (peek() == ' ' || peek() == '\t') {
                position++;
            }
            boolean quoted = peek() == '"' || peek() == '\'';
            String name = quoted ? readRawUntil(String.valueOf(peek())) : peekWord(position);
            if (!quoted) {
                position += name.length();
            }
            if (name.isEmpty()) {
                throw syntaxError(start, SyntaxProblem.INCLUDE_WITHOUT_FILE, "`include` has no file name.");
            }
            String path = includes.locate(file, name);
            if (parsedIncludes.containsKey(path)) {
                countRepeated(parsedIncludes.get(path), start);
            } else {
                if (fileStack.contains(path)) {
                    throw syntaxError(start, SyntaxProblem.INCLUDE_CYCLE, "the file `%s` includes itself.", name);
                }
                checkReferenceDepth(start);
                String content = includes.text(path);
                if (content == null) {
                    isExact = false;
                    missingIncludes.putIfAbsent(path, locationAt(start));
                    Object before = block.get("include");
                    String names = before == null ? name : before + ", " + name;
                    count(new ExpandedSize(1, names.length(), 0), start);
                    block.put("include", names, locationAt(start));
                    return;
                }
                if (++includedFiles > InputLimit.FILES.maximum()) {
                    throw exceeded(InputLimit.FILES, start);
                }
                fileStack.push(path);
                parsedIncludes.put(path, new Parser(path, content).parse());
                fileStack.pop();
            }
            ConfBlock content = Objects.requireNonNull(parsedIncludes.get(path));
            content.forEach((key, value) -> {
                block.put(key, value, content.location(key));
                if (content.isReferenced(key)) {
                    block.markReferenced(key);
                }
            });
        }

        private Object readValue() throws ConfException {
            int start = position;
            count(new ExpandedSize(1, 0, 0), start);
            Object value = readValueByFirstCharacter(start);
            if (value instanceof String read && read.indexOf('\uFFFD') >= 0) {
                throw syntaxError(
                        start, SyntaxProblem.NOT_UTF8, "this value is not valid UTF-8. Save the file as UTF-8.");
            }
            return value;
        }

        private Object readValueByFirstCharacter(int start) throws ConfException {
            return switch (peek()) {
                case '{' -> readBlock();
                case '[' -> readList(start);
                case '"' -> readDoubleQuoted(start);
                case '\'' -> {
                    String value = readRawUntil("'");
                    isExact &= value.chars().allMatch(character -> character >= ' ' && character != 0x7f);
                    yield value;
                }
                case '(' -> {
                    isExact = false;
                    yield readRawUntil("\n)") + "\n";
                }
                case '-', '0', '1', '2', '3', '4', '5', '6', '7', '8', '9' -> readNumber(start);
                default -> {
                    String word = peekWord(position);
                    if (word.isEmpty()) {
                        throw syntaxError(start, SyntaxProblem.MISSING_VALUE, "a value is missing here.");
                    }
                    yield word.indexOf('\\') < 0 ? interpretWord(skipUnquoted(word), start) : readUnquotedWithEscapes();
                }
            };
        }

        private ConfBlock readBlock() throws ConfException {
            position++;
            var block = new ConfBlock();
            readEntries(block, BlockEnd.CLOSING_BRACE);
            return block;
        }

        private List<Object> readList(int start) throws ConfException {
            position++;
            var list = new ArrayList<Object>();
            enter(new ConfBlock());
            skipWhitespaceAndComments();
            while (peek() != ']') {
                if (peek() == 0) {
                    boolean endsWithBracket = !list.isEmpty()
                            && list.get(list.size() - 1).toString().matches("\\d+]");
                    throw syntaxError(
                            start,
                            endsWithBracket ? SyntaxProblem.BRACKET_AFTER_NUMBER : SyntaxProblem.UNCLOSED_LIST,
                            "this list has no closing `]`.%s",
                            endsWithBracket ? BRACKET_AFTER_NUMBER_HINT : "");
                }
                if (peek() == ',') {
                    throw syntaxError(position, SyntaxProblem.MISSING_VALUE, "a value is missing before `,`.");
                }
                list.add(readValue());
                readSeparator("]", ",");
                skipWhitespaceAndComments();
            }
            position++;
            leave();
            return list;
        }

        /**
         * Reads a value that starts like a number. An integer directly before {@code ]} is a string that includes the
         * bracket.
         */
        private Object readNumber(int start) throws ConfException {
            Matcher number = NUMBER.matcher(text).region(start, text.length());
            if (number.lookingAt()) {
                position = number.end();
                Object value = ConfNumbers.parse(number.group());
                isExact &= !(value instanceof Double) && !number.group().endsWith("Z");
                return value == null ? number.group() : value;
            }
            Matcher size = SIZE.matcher(text).region(start, text.length());
            if (!size.lookingAt() || ".-".indexOf(text.charAt(size.end())) >= 0) {
                throw syntaxError(
                        start,
                        SyntaxProblem.MALFORMED_NUMBER,
                        "this value is not a valid number or date. Quote it if it is a string.");
            }
            int rest = size.end() + (size.group(1) == null ? 1 : 0);
            String word = text.substring(start, rest) + peekWord(rest);
            return word.indexOf('\\') < 0 ? skipUnquoted(word) : readUnquotedWithEscapes();
        }

        private Object interpretWord(String word, int start) throws ConfException {
            if (word.charAt(0) == '$') {
                return word.startsWith(BCRYPT_PREFIX) ? word : resolveVariable(word.substring(1), start);
            }
            return switch (word.toLowerCase(Locale.ROOT)) {
                case "true", "yes", "on" -> true;
                case "false", "no", "off" -> false;
                default -> word;
            };
        }

        private Object resolveVariable(String name, int start) throws ConfException {
            for (ConfBlock block : openBlocks) {
                Object value = block.get(name);
                if (value != null) {
                    block.markReferenced(name);
                    countRepeated(value, start);
                    return value;
                }
            }
            String value = environment.apply(name);
            if (variableStack.contains(name)) {
                throw syntaxError(start, SyntaxProblem.VARIABLE_CYCLE, "the variable `%s` refers to itself.", name);
            }
            if (value != null && !value.isBlank()) {
                checkReferenceDepth(start);
                variableStack.push(name);
                int outerDepth = depth;
                try {
                    Object read =
                            new Parser("$" + name, "value=" + value).parse().get("value");
                    return read == null ? "" : read;
                } catch (ConfException e) {
                    if (e.exceedsLimit()) {
                        throw e;
                    }
                    depth = outerDepth;
                    unreadableVariables.putIfAbsent(name, new UnreadableVariable(name, locationAt(start)));
                } finally {
                    variableStack.pop();
                }
            }
            isExact = false;
            unresolvedVariables.putIfAbsent(name, locationAt(start));
            return new UnresolvedVariable(name);
        }

        /** Returns the text from {@code start} up to the first terminator, without advancing. */
        private String peekWord(int start, String terminators) {
            int end = start;
            while (end < text.length() && terminators.indexOf(text.charAt(end)) < 0) {
                end++;
            }
            return text.substring(start, end);
        }

        private String peekWord(int start) {
            return peekWord(start, UNQUOTED_TERMINATORS);
        }

        /** Advances past an unquoted value, and past a single quote that ends it. */
        private String skipUnquoted(String word) {
            position += word.length();
            skipIfNext('\'');
            return word;
        }

        /** An unquoted value may have the escapes of a double-quoted one, and is then always a string. */
        private String readUnquotedWithEscapes() throws ConfException {
            String value = readEscapedUntil(UNQUOTED_TERMINATORS);
            skipIfNext('\'');
            return value;
        }

        /** Reads a string in single quotes or parentheses, or a quoted name; these have no escapes. */
        private String readRawUntil(String closing) throws ConfException {
            int end = text.indexOf(closing, position + 1);
            if (end < 0) {
                String expected = closing.length() == 1 ? "closing `" + closing + "`" : "`)` on a line of its own";
                throw syntaxError(position, SyntaxProblem.UNCLOSED_TEXT, "this string has no %s.", expected);
            }
            String inside = text.substring(position + 1, end);
            position = end + closing.length();
            return inside;
        }

        private String readDoubleQuoted(int start) throws ConfException {
            position++;
            String value = readEscapedUntil("\"");
            if (position++ == text.length()) {
                throw syntaxError(start, SyntaxProblem.UNCLOSED_TEXT, "this string has no closing `\"`.");
            }
            return value;
        }

        /** Reads up to the first terminator, and resolves escapes. */
        private String readEscapedUntil(String terminators) throws ConfException {
            var out = new StringBuilder();
            while (position < text.length() && terminators.indexOf(text.charAt(position)) < 0) {
                char character = text.charAt(position++);
                isExact &= character >= ' ' && character != 0x7f;
                out.append(character == '\\' ? readEscape() : character);
            }
            return out.toString();
        }

        private char readEscape() throws ConfException {
            char character = position < text.length() ? text.charAt(position++) : ' ';
            isExact &= character == '"' || character == '\\';
            int index = "\"\\tnr".indexOf(character);
            if (index >= 0) {
                return "\"\\\t\n\r".charAt(index);
            }
            String digits = text.substring(position, Math.min(position + 2, text.length()));
            if (character != 'x' || !digits.matches("[0-9A-Fa-f]{2}")) {
                throw syntaxError(
                        position - 1,
                        SyntaxProblem.UNKNOWN_ESCAPE,
                        "nats-server does not support the escape sequence `%s`.",
                        "\\" + character);
            }
            position += 2;
            return (char) Integer.parseInt(digits, 16);
        }

        private void skipWhitespace() {
            while (position < text.length() && Character.isWhitespace(text.charAt(position))) {
                position++;
            }
        }

        private void skipIfNext(char expected) {
            if (peek() == expected) {
                position++;
            }
        }

        private void skipWhitespaceAndComments() {
            skipWhitespace();
            while (isAtComment()) {
                skipComment();
                skipWhitespace();
            }
        }

        /** Skips spaces, tabs and a comment, but not the line break. */
        private void skipRestOfLine() {
            while (peek() == ' ' || peek() == '\t') {
                position++;
            }
            if (isAtComment()) {
                skipComment();
            }
        }

        private boolean isAtComment() {
            return peek() == '#' || text.startsWith("//", position);
        }

        private void skipComment() {
            position += peekWord(position, "\r\n").length();
        }

        private Location locationAt(int offset) {
            return new Location(file, line(offset), null, /* fromEnvironment= */ false);
        }

        /**
         * Returns the line of an offset. Calls come almost in text order, so counting continues from the previous one.
         */
        private int line(int offset) {
            if (offset < linesCountedUpTo) {
                linesCountedUpTo = 0;
                line = 1;
            }
            for (; linesCountedUpTo < offset; linesCountedUpTo++) {
                line += text.charAt(linesCountedUpTo) == '\n' ? 1 : 0;
            }
            return line;
        }

        @FormatMethod
        private ConfException syntaxError(
                int offset, SyntaxProblem problem, @FormatString String template, Object... values) {
            return new ConfException(
                    file, line(Math.min(offset, text.length())), problem, Messages.format(template, values));
        }
    }
}
