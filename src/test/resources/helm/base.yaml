# With override.yaml, the values from which Helm 3.19 and chart 2.14.2 rendered nats.conf for the release r:
#   helm template r nats/nats -f base.yaml -f override.yaml -s templates/config-map.yaml
x-limits: &limits { max_payload: << 2MB >>, ping_max: 7 }
tlsCA: { enabled: yes, configMapName: ca }
config:
  cluster:
    enabled: on
    replicas: 5
    port: "6333"
    routeURLs: { user: route, password: a b/c }
    tls: { enabled: true, secretName: routes }
  jetstream: { enabled: Y, memoryStore: { enabled: true }, fileStore: { pvc: { size: 20Gi } } }
  websocket: { enabled: "false" }
  leafnodes: { enabled: true }
  mqtt: { enabled: true, port: 01777 }
  merge:
    ping_max: 1
    <<: *limits
    server_tags: [a, b]
    max_connections: 1e3
    log_file: { $tplYaml: '/log/{{ include "nats.fullname" . }}-{{ .Values.config.nats.port }}' }
    more: { $tplYamlSpread: "debug: true" }
    00$include: ./users.conf
