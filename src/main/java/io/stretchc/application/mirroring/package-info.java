/** The use cases for mirrored clusters. They compose those for one cluster. */
@NullMarked
package io.stretchc.application.mirroring;

import org.jspecify.annotations.NullMarked;
