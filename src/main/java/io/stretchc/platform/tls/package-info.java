/** The host names for which a certificate is valid. */
@org.jspecify.annotations.NullMarked
package io.stretchc.platform.tls;
