package io.stretchc.lab.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.compiler.compile.ConfigFile;
import java.util.List;
import org.junit.jupiter.api.Test;

class LabSpecTest {
    @Test
    void digestDependsOnSettingsButNotOnComments() {
        String digest = digestOf("# old\ncluster {\n  # old\n  port: 1\n}\n");

        assertThat(digestOf("# new\n# longer\ncluster {\n  port: 1\n}\n")).isEqualTo(digest);
        assertThat(digestOf("# old\ncluster {\n  # old\n  port: 2\n}\n")).isNotEqualTo(digest);
    }

    private static String digestOf(String configuration) {
        return LabSpec.digest(List.of(new ConfigFile("a.conf", configuration)));
    }
}
