/** Jinja templates and other packaged text resources. */
@org.jspecify.annotations.NullMarked
package io.stretchc.platform.template;
