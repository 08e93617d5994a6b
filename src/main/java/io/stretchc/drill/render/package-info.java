@NullMarked
package io.stretchc.drill.render;

import org.jspecify.annotations.NullMarked;
