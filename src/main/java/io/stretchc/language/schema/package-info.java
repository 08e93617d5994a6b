/** Validates topology files against their JSON Schema, and reads the documentation of keys from it. */
@org.jspecify.annotations.NullMarked
package io.stretchc.language.schema;
