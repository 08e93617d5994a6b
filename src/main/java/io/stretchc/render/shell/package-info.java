/** The shell commands that perform the actions of a plan and check its conditions. */
@org.jspecify.annotations.NullMarked
package io.stretchc.render.shell;
