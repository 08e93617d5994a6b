/** Reads the configurations of running servers, to create a topology from them or to compare them with one. */
@org.jspecify.annotations.NullMarked
package io.stretchc.application.importer;
