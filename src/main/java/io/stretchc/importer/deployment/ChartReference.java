package io.stretchc.importer.deployment;

import io.stretchc.platform.text.Messages;
import java.util.Optional;

/**
 * The chart that a resource or another chart refers to. Each part is empty if the reference does not state it.
 *
 * @param name a name, possibly after a repository, or the URL of an archive
 * @param version a version or a range of versions
 */
record ChartReference(String name, String version, String repository) {
    /** Returns why values may mean something else to this chart than to the official one, as a clause. */
    Optional<String> findDifference() {
        if (!name.isEmpty() && !FilePaths.nameOf(name).matches(HelmRelease.CHART_NAME + "(-\\d.*)?")) {
            return Optional.of(
                    Messages.format("the values are for the chart `%s`, whose templates were not read", name));
        }
        if ((repository + name).contains("bitnami")) {
            return Optional.of("the values are for the chart of Bitnami, whose templates were not read");
        }
        return version.matches("[~^=v ]*0\\..*")
                ? Optional.of(Messages.format("version `%s` of the chart has other values than 1.0 and later", version))
                : Optional.empty();
    }
}
