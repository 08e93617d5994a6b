# Patch for a StatefulSet whose pods are named after the servers, as in the official chart. The preStop hook waits up to
# 15 minutes for a sidecar to confirm that every Raft group keeps its quorum, then stops the server in lame duck mode.
# The nats-server image needs a shell: use nats:2.12-alpine, not nats:2.12.
spec:
  template:
    spec:
      terminationGracePeriodSeconds: 900
      volumes:
        - { name: answer, emptyDir: {} }
        - { name: topology, configMap: { name: topology } }
      containers:
        - name: nats
          volumeMounts: [{ name: answer, mountPath: /answer }]
          # After a failed probe, restart the server without waiting the full grace period.
          livenessProbe: { terminationGracePeriodSeconds: 30 }
          startupProbe: { terminationGracePeriodSeconds: 30 }
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - -c
                  - |
                    rm -f /answer/ask /answer/yes # left by an abandoned stop
                    touch /answer/ask
                    until [ -e /answer/yes ]; do sleep 1; done
                    rm /answer/yes
                    nats-server --signal ldm=/var/run/nats/nats.pid
        # Waits for the hook's request, confirms it once ok-to-stop succeeds, and exits. Kubernetes terminates both
        # containers at the same time, so this one ignores SIGTERM.
        - name: stretchc
          image: stretchc
          command:
            - sh
            - -c
            - |
              trap '' TERM
              until [ -e /answer/ask ] && stretchc ok-to-stop "$HOSTNAME" /topology/prod.yaml; do sleep 1; done
              mv /answer/ask /answer/yes
          envFrom: [{ secretRef: { name: nats-login } }] # NATS_URL, NATS_USER, NATS_PASSWORD
          volumeMounts:
            - { name: answer, mountPath: /answer }
            - { name: topology, mountPath: /topology }
