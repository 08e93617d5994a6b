/** The driver for Linux hosts with systemd. {@link io.stretchc.driver.ssh.SshHosts} inspects the hosts, {@link io.stretchc.driver.ssh.HostPreflight} checks a plan against them, and {@link io.stretchc.driver.ssh.SshDriver} performs its steps. Each operation is one {@link io.stretchc.driver.ssh.HostScript}, which calls the shell functions in the resources of this package. */
@org.jspecify.annotations.NullMarked
package io.stretchc.driver.ssh;
