# Saves the consumer positions of mirrored clusters in the standby. See "Monitoring" in the manual.
# The pod must reach the client ports of both sites. It needs no access to the Kubernetes API.
#
#   kubectl create configmap stretchc-topology --from-file=prod.yaml
#   kubectl create secret generic stretchc-environment --from-env-file=passwords.env
#   kubectl apply -f stretchc-checkpoint.yaml
#
# The pod follows changes of the ConfigMap. It reads the Secret only when it starts.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: stretchc-checkpoint
spec:
  replicas: 1
  strategy: { type: Recreate }
  selector:
    matchLabels: { app.kubernetes.io/name: stretchc-checkpoint }
  template:
    metadata:
      labels: { app.kubernetes.io/name: stretchc-checkpoint }
    spec:
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch # keeps the files private
        seccompProfile: { type: RuntimeDefault }
      containers:
        - name: checkpoint
          image: registry.example.net/stretchc:latest # where you have pushed the container image
          args: [checkpoint, /etc/stretchc/prod.yaml, --every, "10"]
          env:
            - { name: STRETCHC_STATE, value: /var/lib/stretchc-checkpoint }
          envFrom:
            - secretRef: { name: stretchc-environment } # the variables of the topology's users
          volumeMounts: # With TLS, also mount the files that the contexts of these users name.
            - { name: topology, mountPath: /etc/stretchc, readOnly: true }
            - { name: state, mountPath: /var/lib/stretchc-checkpoint }
          securityContext:
            allowPrivilegeEscalation: false
            capabilities: { drop: [ALL] }
      volumes:
        - name: topology
          configMap: { name: stretchc-topology }
        - name: state
          persistentVolumeClaim: { claimName: stretchc-checkpoint }
---
# For the copies of removed messages
apiVersion: v1
kind: PersistentVolumeClaim
metadata:
  name: stretchc-checkpoint
spec:
  accessModes: [ReadWriteOnce]
  resources:
    requests: { storage: 10Gi }
