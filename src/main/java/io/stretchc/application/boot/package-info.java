/** The check that a host runs after a boot, before it starts a server. */
@org.jspecify.annotations.NullMarked
package io.stretchc.application.boot;
