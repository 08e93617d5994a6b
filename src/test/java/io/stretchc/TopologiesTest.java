package io.stretchc;

import static org.assertj.core.api.Assertions.assertThat;

import io.stretchc.language.diag.Code;
import org.junit.jupiter.api.Test;

class TopologiesTest {
    @Test
    void sharedSampleTopologyIsValid() {
        assertThat(Topologies.codes(Topologies.STRETCH)).containsOnly(Code.NW201, Code.NW206, Code.PL116, Code.QM101);
    }
}
