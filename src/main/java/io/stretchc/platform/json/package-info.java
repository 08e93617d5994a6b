/** JSON text and results, and the annotations that describe how records are stored. */
@org.jspecify.annotations.NullMarked
package io.stretchc.platform.json;
