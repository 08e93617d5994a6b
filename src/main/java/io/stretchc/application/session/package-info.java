/** Connects a command with its surroundings: the console, input files, credentials, and live or local clusters. */
@org.jspecify.annotations.NullMarked
package io.stretchc.application.session;
