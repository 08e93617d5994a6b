/** Commands that run a topology on this machine, and inject failures. */
@org.jspecify.annotations.NullMarked
package io.stretchc.cli.lab;
