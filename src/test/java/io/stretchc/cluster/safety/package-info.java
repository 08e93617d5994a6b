@org.jspecify.annotations.NullMarked
package io.stretchc.cluster.safety;
