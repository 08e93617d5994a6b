package io.stretchc.cli;

import io.stretchc.language.diag.Messages;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.TypeConversionException;

/**
 * Options and arguments, declared as fields. The names of an option are followed by the label of its value, as in its help:
 * {@code -o, --out DIR}. There are no annotations, since reading the first one delays a start by a tenth of a second.
 */
abstract class Options {
    final List<ArgSpec> all = new ArrayList<>();

    /** What the command line gives for an option or an argument. */
    record Value<T extends @Nullable Object>(ArgSpec spec) {
        T get() {
            return spec.getValue();
        }
    }

    /** Takes over the options that several commands share. */
    final <G extends Options> G with(G group) {
        all.addAll(group.all);
        return group;
    }

    final <T extends @Nullable Object> Value<T> add(OptionSpec.Builder option) {
        return add(option.build());
    }

    final <T extends @Nullable Object> Value<T> add(PositionalParamSpec.Builder argument) {
        return add(argument.build());
    }

    private <T extends @Nullable Object> Value<T> add(ArgSpec spec) {
        all.add(spec);
        return new Value<>(spec);
    }

    static OptionSpec.Builder named(String names, String says) {
        String[] words = names.split(" (?!-)", 2);
        OptionSpec.Builder option = OptionSpec.builder(words[0].split(", ", -1));
        String label = words.length == 1 ? "" : words[1];
        return option.paramLabel(label).hideParamSyntax(label.contains(",")).description(Messages.joined(says));
    }

    final Value<Boolean> flag(String name, String says) {
        return add(named(name, says).type(boolean.class).initialValue(false));
    }

    /** A text; null if it is not given. */
    final Value<@Nullable String> text(String names, String says) {
        return add(named(names, says).type(String.class));
    }

    /** A file or directory; null if it is not given. */
    final Value<@Nullable Path> path(String names, String says) {
        return add(named(names, says).type(Path.class));
    }

    /** A text without which the command does not run. */
    final Value<String> needed(String names, String says) {
        return add(named(names, says).type(String.class).required(true));
    }

    /** An option that may be repeated. */
    final Value<List<String>> texts(String names, String says) {
        return add(many(names, says, String.class));
    }

    /** Values that are joined by commas. */
    final <T> Value<List<T>> joined(String names, String says, Class<T> each, String initial, ITypeConverter<?>... by) {
        return add(many(names, says, each).splitRegex(",").converters(by).defaultValue(initial));
    }

    private static OptionSpec.Builder many(String names, String says, Class<?> each) {
        return named(names, says).type(List.class).auxiliaryTypes(each).initialValue(List.of());
    }

    /** An option with the value that it has when it is not given. */
    final <T> Value<T> option(String names, String says, T initial) {
        Class<?> type = initial instanceof Path
                ? Path.class
                : initial instanceof Enum<?> word ? word.getDeclaringClass() : initial.getClass();
        return add(named(names, says).type(type).initialValue(initial));
    }

    /** One of some words, as they are shown; null if it is not given. */
    final <T extends Enum<T>> Value<@Nullable T> choice(String names, String says, Class<T> words) {
        return add(named(names, says).type(words).converters(new Word<>(List.of(words.getEnumConstants()))));
    }

    private record Word<T>(List<T> known) implements ITypeConverter<T> {
        @Override
        public T convert(String value) {
            return known.stream()
                    .filter(w -> w.toString().equalsIgnoreCase(value.replace('_', '-')))
                    .findFirst()
                    .orElseThrow(() -> new TypeConversionException(Messages.of(value) + " is not one of "
                            + String.join(", ", known.stream().map(T::toString).toList())));
        }
    }

    /** An option that is parsed; null if it is not given. */
    final <T> Value<@Nullable T> parsed(String names, String says, ITypeConverter<T> by) {
        return add(named(names, says).type(Object.class).converters(by));
    }

    /** An option that is parsed, with the text that stands for it when it is not given. */
    final <T> Value<T> parsed(String names, String says, ITypeConverter<T> by, String initial) {
        return add(named(names, says).type(Object.class).converters(by).defaultValue(initial));
    }

    /** The next argument. */
    final Value<String> argument(String label, String says) {
        return add(next(label, says, "").type(String.class).required(true));
    }

    /** The next argument; null if it is not given. */
    final Value<@Nullable String> optional(String label, String says) {
        return add(next(label, says, "").type(String.class).arity("0..1"));
    }

    /**
     * All further arguments.
     *
     * @param arity how many there are, such as {@code 1..*}
     * @param label what the help calls them, such as {@code TARGET...}
     */
    final Value<List<String>> arguments(String arity, String label, String says) {
        boolean free = arity.startsWith("0");
        return add(next(label, says, "..*")
                .arity(arity)
                .required(!free)
                .hideParamSyntax(true)
                .type(List.class)
                .auxiliaryTypes(String.class)
                .initialValue(free ? List.of() : null));
    }

    final PositionalParamSpec.Builder next(String label, String says, String further) {
        long before = all.stream().filter(ArgSpec::isPositional).count();
        return PositionalParamSpec.builder()
                .index(before + further)
                .paramLabel(label)
                .description(Messages.joined(says));
    }

    /** A fault of the command line, which is reported with the synopsis of the command. */
    final ParameterException misuse(String message) {
        return new ParameterException(all.get(0).command().commandLine(), message);
    }

    /** Refuses a number that is too small. */
    final void atLeast(long least, Value<? extends @Nullable Number> option) {
        within(least, Long.MAX_VALUE, option);
    }

    /** Refuses a number that is too small or too large. */
    final void within(long least, long most, Value<? extends @Nullable Number> option) {
        Number given = option.get();
        if (given != null && (given.longValue() < least || given.longValue() > most)) {
            String name = ((OptionSpec) option.spec()).longestName();
            String range = most == Long.MAX_VALUE ? "at least " + least : "a number from " + least + " to " + most;
            throw misuse(Messages.text("`%s` must be %s.", name, range));
        }
    }

    /** A whole number; null if it is not given. */
    final Value<@Nullable Integer> number(String names, String says) {
        return add(named(names, says).type(Integer.class));
    }
}
