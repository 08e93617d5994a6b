package io.stretchc.recovery.steps;

import io.stretchc.compiler.resolve.Role;
import io.stretchc.language.diag.Messages;
import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import java.lang.invoke.MethodHandle;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * How a kind of step, condition or scenario is said: a text as for {@link Messages#text}, with the name of a component of the
 * record in each of its places, such as {@code {server}}.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.TYPE)
public @interface Said {
    /** The text. */
    String value();

    /** The text of a kind, which is read once, and the components for its places. */
    record Words(String text, List<MethodHandle> components) {
        private static final Pattern PLACE = Pattern.compile("\\{(\\w+)}");

        private static final ClassValue<Words> BY_KIND = new ClassValue<>() {
            @Override
            protected Words computeValue(Class<?> kind) {
                var components = new ArrayList<MethodHandle>();
                String said = Objects.requireNonNull(kind.getAnnotation(Said.class), kind::getName)
                        .value();
                String text = PLACE.matcher(said).replaceAll(place -> {
                    components.add(Visit.component(kind, place.group(1)));
                    return "%s";
                });
                return new Words(text, components);
            }
        };

        /** The words for a title, in which names are unescaped. */
        public static String title(Object record) {
            return of(
                    record,
                    v -> v instanceof StreamId stream
                            ? stream.title()
                            : v instanceof Role role
                                    ? role.title()
                                    : v instanceof Collection<?> all ? Listing.of(all) : v);
        }

        /** The words for a sentence. */
        static String sentence(Object record) {
            return of(record, v -> v instanceof StreamId stream ? stream.name() : v);
        }

        /** The words with what is shown for each component. */
        @SuppressWarnings("FormatStringAnnotation") // a test makes the text of every kind
        static String of(Object record, UnaryOperator<Object> shown) {
            Words words = BY_KIND.get(record.getClass());
            return Messages.text(
                    words.text,
                    words.components.stream()
                            .map(c -> shown.apply(Visit.get(c, record)))
                            .toArray());
        }
    }
}
