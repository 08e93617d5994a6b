/**
 * Parses nats-server configurations as the server does, and normalizes them for comparison. It also has the YAML writer
 * for generated files.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.compiler.conf;
