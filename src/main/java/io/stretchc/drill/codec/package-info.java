/** The JSON that drills read and write: output of commands, JetStream API requests and edited topologies. */
@org.jspecify.annotations.NullMarked
package io.stretchc.drill.codec;
