/** The logic of {@code ok-to-stop}: whether servers can be stopped now, and whether they have caught up afterwards. */
@org.jspecify.annotations.NullMarked
package io.stretchc.change.stop;
