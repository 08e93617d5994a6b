/** The settings of streams and consumers in the JetStream API: their table, their values, and their constraints. */
@org.jspecify.annotations.NullMarked
package io.stretchc.language.jetstream;
