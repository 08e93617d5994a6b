/**
 * The drivers with which {@code apply} starts, stops and reconfigures servers and copies their stores: through
 * lifecycle commands, as local processes, or as manual steps.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.driver;
