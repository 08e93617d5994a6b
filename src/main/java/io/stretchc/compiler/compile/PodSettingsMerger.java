package io.stretchc.compiler.compile;

import io.stretchc.compiler.conf.ConfBlock;
import io.stretchc.platform.text.Messages;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Merges the configurations of several servers into the one that all pods of a Helm release share. */
final class PodSettingsMerger {
    private final List<String> unmergeable = new ArrayList<>();

    /** The values of a setting that is not the same on all pods, in the order of the pods. */
    record PerPod(List<Object> values) {}

    /** Returns the shared configuration, with a {@link PerPod} wherever the pods differ. */
    ConfBlock merge(List<ConfBlock> pods) {
        return mergeBlocks("", pods);
    }

    /** Returns the quoted names of the settings that {@link #merge} found on only some pods, or in different shapes. */
    List<String> unmergeable() {
        return unmergeable;
    }

    private ConfBlock mergeBlocks(String path, List<ConfBlock> pods) {
        var names = new TreeSet<String>();
        pods.forEach(p -> names.addAll(p.keySet()));
        var merged = new ConfBlock();
        for (String name : names) {
            List<Object> values =
                    pods.stream().map(p -> p.get(name)).filter(Objects::nonNull).toList();
            if (values.size() == pods.size()) {
                merged.put(name, mergeValues(path + name, values), null);
            } else {
                unmergeable.add(Messages.quote(path + name));
            }
        }
        return merged;
    }

    private Object mergeValues(String path, List<Object> values) {
        Object first = values.get(0);
        if (values.stream().allMatch(first::equals)) {
            return first;
        }
        if (values.stream().allMatch(ConfBlock.class::isInstance)) {
            return mergeBlocks(
                    path + ".", values.stream().map(ConfBlock.class::cast).toList());
        }
        if (values.stream().allMatch(List.class::isInstance)) {
            return mergeLists(
                    path, values.stream().<List<?>>map(v -> (List<?>) v).toList());
        }
        if (values.stream()
                .anyMatch(v ->
                        v instanceof ConfBlock || v instanceof List || v instanceof ConfBlock.UnresolvedVariable)) {
            unmergeable.add(Messages.quote(path));
        }
        return new PerPod(values);
    }

    /** Merges lists item by item. nats-server ignores empty tags (2.9 to 2.15), so shorter tag lists are padded. */
    private List<Object> mergeLists(String path, List<List<?>> lists) {
        int longest = lists.stream().mapToInt(List::size).max().orElse(0);
        if (!path.equals("server_tags") && lists.stream().anyMatch(l -> l.size() < longest)) {
            unmergeable.add(Messages.quote(path));
            return List.of();
        }
        return IntStream.range(0, longest)
                .mapToObj(i -> mergeValues(
                        path,
                        lists.stream()
                                .<Object>map(l -> i < l.size() ? l.get(i) : "")
                                .toList()))
                .toList();
    }
}
