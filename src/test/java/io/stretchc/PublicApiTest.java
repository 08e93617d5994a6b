package io.stretchc;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Type;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks the public Java API against {@code src/docs/contributing/java-api.txt}. A listed member must keep its signature.
 * Members may be added, except abstract methods that an embedding program would have to implement.
 */
class PublicApiTest {
    private static final Path API_LIST = Path.of("src/docs/contributing/java-api.txt");
    private static final String ROOT_PACKAGE = "io.stretchc.";
    private static final String ABSTRACT = "abstract ";

    @ParameterizedTest
    @MethodSource("listedTypes")
    void listedTypeKeepsEveryListedMember(String name) throws Exception {
        Class<?> type = Class.forName(ROOT_PACKAGE + name);

        assertThat(Modifier.isPublic(type.getModifiers()))
                .as("%s is public", name)
                .isTrue();
        assertThat(withoutAbstract(signatures(type)))
                .containsAll(withoutAbstract(readApiList().get(name)));
    }

    @ParameterizedTest
    @MethodSource("listedTypes")
    void implementableTypeGainsNoAbstractMethod(String name) throws Exception {
        Class<?> type = Class.forName(ROOT_PACKAGE + name);
        List<String> required = signatures(type).stream()
                .filter(signature -> !type.isSealed() && signature.startsWith(ABSTRACT))
                .toList();

        assertThat(readApiList().get(name)).containsAll(required);
    }

    @Test
    void signatureHasGenericTypesAndCheckedExceptions() {
        assertThat(signatures(Sample.class))
                .containsExactly("abstract java.util.List<java.lang.String> read(int) throws java.io.IOException");
    }

    interface Sample {
        List<String> read(int limit) throws IOException;
    }

    static List<String> listedTypes() throws IOException {
        return List.copyOf(readApiList().keySet());
    }

    /** Reads the signatures by type. A type starts in the first column, and its members are indented. */
    private static Map<String, List<String>> readApiList() throws IOException {
        var membersByType = new LinkedHashMap<String, List<String>>();
        var members = new ArrayList<String>();
        for (String line : Files.readAllLines(API_LIST)) {
            if (line.startsWith(" ")) {
                members.add(line.strip());
            } else if (!line.isBlank() && !line.startsWith("#")) {
                members = new ArrayList<>();
                membersByType.put(line, members);
            }
        }
        return membersByType;
    }

    private static List<String> withoutAbstract(Collection<String> signatures) {
        return signatures.stream()
                .map(signature -> signature.replace(ABSTRACT, ""))
                .toList();
    }

    static SortedSet<String> signatures(Class<?> type) {
        var signatures = new TreeSet<String>();
        for (Constructor<?> constructor : type.getConstructors()) {
            signatures.add("new" + parametersAndExceptions(constructor));
        }
        for (Method method : type.getMethods()) {
            boolean inheritedFromObject =
                    List.of("equals", "hashCode", "toString").contains(method.getName());
            if (!method.isSynthetic() && !inheritedFromObject) {
                signatures.add(modifier(method.getModifiers()) + names(method.getGenericReturnType()) + " "
                        + method.getName() + parametersAndExceptions(method));
            }
        }
        for (Field field : type.getDeclaredFields()) {
            if (Modifier.isPublic(field.getModifiers())) {
                signatures.add(modifier(field.getModifiers()) + names(field.getGenericType()) + " " + field.getName());
            }
        }
        return signatures;
    }

    private static String modifier(int modifiers) {
        if (Modifier.isStatic(modifiers)) {
            return "static ";
        }
        return Modifier.isAbstract(modifiers) ? ABSTRACT : "";
    }

    private static String parametersAndExceptions(Executable executable) {
        String parameters = "(" + names(executable.getGenericParameterTypes()) + ")";
        String exceptions = names(executable.getGenericExceptionTypes());
        return exceptions.isEmpty() ? parameters : parameters + " throws " + exceptions;
    }

    private static String names(Type... types) {
        return Arrays.stream(types)
                .map(type -> type.getTypeName().replace(ROOT_PACKAGE, ""))
                .collect(Collectors.joining(", "));
    }
}
