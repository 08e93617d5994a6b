/** What all stored formats share: the Jackson mapping of records, their validation, and canonical YAML. */
@org.jspecify.annotations.NullMarked
package io.stretchc.codec;
