/** The driver with which {@code apply} controls the servers of a lab. */
@org.jspecify.annotations.NullMarked
package io.stretchc.lab.driver;
