/** Reads the JSON that commands of a drill print. */
@org.jspecify.annotations.NullMarked
package io.stretchc.drill.codec;
