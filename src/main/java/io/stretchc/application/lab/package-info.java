/**
 * The work of the {@code lab} commands: finding labs and their credentials, waiting until they are ready, creating
 * their streams, changing their topology and showing them.
 */
@org.jspecify.annotations.NullMarked
package io.stretchc.application.lab;
