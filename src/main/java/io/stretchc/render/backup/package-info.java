/** The results of backing up and restoring streams. */
@org.jspecify.annotations.NullMarked
package io.stretchc.render.backup;
