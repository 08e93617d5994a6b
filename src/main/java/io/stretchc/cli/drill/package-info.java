/** Commands that rehearse a recovery in a lab. */
@org.jspecify.annotations.NullMarked
package io.stretchc.cli.drill;
