/** Starts, stops and copies servers: in a lab, as local processes, by commands, or through a person. */
@org.jspecify.annotations.NullMarked
package io.stretchc.driver;
