@NullMarked
package io.stretchc.lab.render;

import org.jspecify.annotations.NullMarked;
