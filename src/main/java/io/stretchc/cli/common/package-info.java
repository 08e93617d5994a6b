/** The base class of commands, and the options and converters that several of them share. */
@org.jspecify.annotations.NullMarked
package io.stretchc.cli.common;
