# Ansible playbook for `lifecycle`, with one tag per command. The inventory must list the hosts of the topology.
# Units and configurations are named after the server, because a host may run a standby server beside its regular one.
# Ansible exits with code 0 if no host or tag matches, so the host is a variable, and the first play checks both.
- hosts: localhost
  gather_facts: false
  tasks:
    - name: Check the host and the tag
      ansible.builtin.assert:
        that:
          - host in groups["all"]
          - ansible_run_tags | length == 1
          - ansible_run_tags[0] in ["start", "stop", "reload", "deploy", "install", "copy", "set_aside", "revert"]
        fail_msg: "The inventory must have the host {{ host }}, and -t must name one command."
      tags: [always]

- hosts: "{{ host }}"
  gather_facts: false
  become: true
  vars:
    files: "accounts.conf servers/{{ server }}.conf"
    revert: "cd /etc/nats; for f in {{ files }}; do if [ -e $f.before ]; then cp -p $f.before $f; fi; done"
  tasks:
    - name: Back up the current configuration
      ansible.builtin.shell: "cd /etc/nats; for f in {{ files }}; do if [ -e $f ]; then cp -p $f $f.before; fi; done"
      tags: [deploy, reload, start]
    - name: Copy accounts.conf
      ansible.builtin.copy: { src: "{{ config | dirname }}/../accounts.conf", dest: /etc/nats/accounts.conf, mode: "0644" }
      tags: [deploy, reload, start]
    - name: Copy the configuration
      ansible.builtin.copy: { src: "{{ config }}", dest: "/etc/nats/servers/{{ server }}.conf", mode: "0644" }
      tags: [deploy, reload, start]
    - name: Validate the configuration with the server's environment, and revert it if it is invalid
      ansible.builtin.shell: >-
        set -a; if [ -e /etc/nats/environment ]; then . /etc/nats/environment; fi;
        /usr/local/bin/nats-server -t -c /etc/nats/servers/{{ server }}.conf || { {{ revert }}; exit 1; }
      tags: [deploy, reload, start]
    - name: Restore the previous configuration
      ansible.builtin.shell: "{{ revert }}"
      tags: [revert]
    - name: Reload the server
      ansible.builtin.command: "systemctl reload nats-server@{{ server }}"
      tags: [reload]
    - name: Enable the start at boot
      ansible.builtin.command: "systemctl enable nats-boot@{{ server }}"
      tags: [start]
    - name: Start the server
      ansible.builtin.command: "systemctl start nats-server@{{ server }}"
      tags: [start]
    - name: Disable the start at boot
      ansible.builtin.command: "systemctl disable nats-boot@{{ server }}"
      tags: [stop]
    - name: Stop the server
      ansible.builtin.command: "systemctl stop nats-server@{{ server }}"
      tags: [stop, set_aside]
    - name: Install a nats-server version
      ansible.builtin.copy: { src: "nats-server-{{ version }}", dest: /usr/local/bin/nats-server, mode: "0755" }
      tags: [install]
    - name: Back up the store before a failover
      ansible.builtin.shell: >-
        store={{ store | quote }}; copy="${store%/}.{{ run }}";
        find -L "$store/jetstream" -type f | grep -q . || { echo "no files in $store/jetstream" >&2; exit 1; };
        mkdir -m 700 "$copy" && cp -aL "$store/jetstream" "$copy/"
      tags: [copy]
    - name: Move the data aside inside the store, which may be a mount point or a symbolic link
      ansible.builtin.shell: >-
        store={{ store | quote }}; aside="$store/set-aside.{{ run }}";
        if [ -e "$store/jetstream" ]; then mkdir -m 700 "$aside" && mv "$store/jetstream" "$aside/"; fi
      tags: [set_aside]
