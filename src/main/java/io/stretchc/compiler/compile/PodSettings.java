package io.stretchc.compiler.compile;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.language.diag.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Makes one configuration for several pods out of the configurations of their servers. */
final class PodSettings {
    /** The names of settings that some pods have and others lack; to be asked after {@link #common}. */
    final List<String> impossible = new ArrayList<>();

    /** The values of a setting that is not the same on all pods, in the order of the pods. */
    record Each(List<Object> values) {}

    /** The configuration with an {@link Each} wherever the pods differ. */
    ConfBlock common(List<ConfBlock> pods) {
        return blocks("", pods);
    }

    private ConfBlock blocks(String path, List<ConfBlock> pods) {
        var names = new TreeSet<String>();
        pods.forEach(p -> names.addAll(p.keySet()));
        var out = new ConfBlock();
        for (String name : names) {
            List<Object> values =
                    pods.stream().map(p -> p.get(name)).filter(Objects::nonNull).toList();
            if (values.size() == pods.size()) {
                out.put(name, value(path + name, values), null);
            } else {
                impossible.add(Messages.of(path + name));
            }
        }
        return out;
    }

    private Object value(String path, List<Object> values) {
        Object first = values.get(0);
        if (values.stream().allMatch(first::equals)) {
            return first;
        }
        if (values.stream().allMatch(ConfBlock.class::isInstance)) {
            return blocks(path + ".", values.stream().map(ConfBlock.class::cast).toList());
        }
        if (values.stream().allMatch(List.class::isInstance)) {
            return lists(path, values.stream().<List<?>>map(v -> (List<?>) v).toList());
        }
        if (values.stream()
                .anyMatch(v -> v instanceof ConfBlock || v instanceof List || v instanceof ConfBlock.Unset)) {
            impossible.add(Messages.of(path));
        }
        return new Each(values);
    }

    /** Lists item by item. nats-server ignores empty tags (2.9 to 2.15), so servers can have different numbers of them. */
    private List<Object> lists(String path, List<List<?>> lists) {
        int longest = lists.stream().mapToInt(List::size).max().orElse(0);
        if (!path.equals("server_tags") && lists.stream().anyMatch(l -> l.size() < longest)) {
            impossible.add(Messages.of(path));
            return List.of();
        }
        return IntStream.range(0, longest)
                .mapToObj(i -> value(
                        path,
                        lists.stream()
                                .<Object>map(l -> i < l.size() ? l.get(i) : "")
                                .toList()))
                .toList();
    }
}
