@NullMarked
package io.stretchc.lab.nats;

import org.jspecify.annotations.NullMarked;
