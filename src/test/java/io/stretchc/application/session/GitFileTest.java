package io.stretchc.application.session;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class GitFileTest {
    @ParameterizedTest
    @CsvSource({"git:HEAD~1:topologies/prod.yaml, topologies/prod.yaml", "a:b.yaml, a:b.yaml"})
    void suggestedCommandsNameTheFileInTheWorkingTree(String name, String file) {
        assertThat(GitFile.toWorkingTreePath(name)).isEqualTo(file);
    }
}
