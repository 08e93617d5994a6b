@NullMarked
package io.stretchc.driver.process;

import org.jspecify.annotations.NullMarked;
