/**
 * The model of clusters and servers with all defaults applied, which the checks, the compiler and the planner work on.
 * It also derives standby servers and failure scopes.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.compiler.resolve;
