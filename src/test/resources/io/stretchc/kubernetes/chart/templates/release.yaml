{{- $name := .Values.fullnameOverride }}
{{- $config := .Values.config }}
{{- $container := deepCopy .Values.container }}
{{- $pod := deepCopy .Values.podTemplate }}
{{- range $values := list $container $container.merge $pod }}
{{- range $key := keys $values }}
{{- if hasPrefix "append" $key }}
{{- $_ := mergeOverwrite $values (tpl (index $values $key "$tplYamlSpread") $ | fromYaml) }}
{{- $_ := unset $values $key }}
{{- end }}
{{- end }}
{{- end }}
apiVersion: v1
kind: Service
metadata: { name: {{ $name }}-headless }
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: { release: {{ $name }} }
  ports: [{ name: nats, port: {{ $config.nats.port }} }]
---
apiVersion: apps/v1
kind: StatefulSet
metadata: { name: {{ $name }} }
spec:
  replicas: {{ $config.cluster.replicas }}
  serviceName: {{ $name }}-headless
  podManagementPolicy: Parallel
  updateStrategy: {{ toJson .Values.statefulSet.merge.spec.updateStrategy }}
  selector: { matchLabels: { release: {{ $name }} } }
  template:
    metadata: { labels: { release: {{ $name }} } }
    spec:
      {{- toYaml .Values.podTemplate.merge.spec | nindent 6 }}
      enableServiceLinks: false
      containers:
        - name: nats
          image: nats:{{ .Values.container.image.tag }}
          {{- toYaml $container.merge | nindent 10 }}
          env: [{ name: POD_NAME, valueFrom: { fieldRef: { fieldPath: metadata.name } } }]
          startupProbe: { httpGet: { path: /healthz, port: {{ $config.monitor.port }} }, failureThreshold: 90 }
          volumeMounts:
            - { name: pid, mountPath: /var/run/nats }
            - { name: store, mountPath: {{ $config.jetstream.fileStore.dir }} }
            {{- range $container.patch }}
            - {{ toJson .value }}
            {{- end }}
      volumes:
        - { name: pid, emptyDir: {} }
        {{- range $pod.patch }}
        - {{ toJson .value }}
        {{- end }}
  volumeClaimTemplates:
    - metadata: { name: store }
      spec: { accessModes: [ReadWriteOnce], resources: { requests: { storage: 1Gi } } }
