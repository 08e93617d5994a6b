# Backs up a JetStream cluster to object storage every night. See "Scheduled backups" in the manual.
# The pod must reach the client ports of the servers. It needs no access to the Kubernetes API.
apiVersion: batch/v1
kind: CronJob
metadata:
  name: stretchc-backup
spec:
  schedule: "0 2 * * *"
  timeZone: Etc/UTC
  concurrencyPolicy: Forbid
  jobTemplate:
    spec:
      backoffLimit: 1
      activeDeadlineSeconds: 72000 # A run that hangs would block all later ones.
      template:
        metadata:
          labels: { app.kubernetes.io/name: stretchc-backup }
        spec:
          restartPolicy: Never
          automountServiceAccountToken: false
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            fsGroup: 65534
            fsGroupChangePolicy: OnRootMismatch # keeps the files private
            seccompProfile: { type: RuntimeDefault }
          containers:
            - name: backup
              image: registry.example.net/stretchc:latest # where you have pushed the container image
              command: [sh, /script/stretchc-backup.sh]
              args: [/etc/stretchc/prod.yaml, /var/lib/stretchc-backup] # and any options for `stretchc backup`
              env:
                - { name: STRETCHC_STATE, value: /var/lib/stretchc-backup/state }
              envFrom:
                - secretRef: { name: stretchc-environment } # the variables of the topology's users
                - secretRef: { name: stretchc-backup } # those of restic, and PUSHGATEWAY_URL
              volumeMounts: # With TLS, also mount the files that the contexts of these users name.
                - { name: script, mountPath: /script, readOnly: true }
                - { name: topology, mountPath: /etc/stretchc, readOnly: true }
                - { name: state, mountPath: /var/lib/stretchc-backup }
                - { name: tmp, mountPath: /tmp }
              securityContext:
                allowPrivilegeEscalation: false
                readOnlyRootFilesystem: true
                capabilities: { drop: [ALL] }
          volumes:
            - name: script
              configMap: { name: stretchc-backup }
            - name: topology
              configMap: { name: stretchc-topology }
            - name: state
              persistentVolumeClaim: { claimName: stretchc-backup }
            - name: tmp
              emptyDir: {}
---
# For the newest backup of each stream
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: stretchc-backup
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 100Gi }
