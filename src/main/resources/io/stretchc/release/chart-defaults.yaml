# The default values of the official Helm chart (1.0 to 2.14) that affect the configuration of a server.

tlsCA: { enabled: false, dir: /etc/nats-ca-cert, key: ca.crt }
config:
  serverNamePrefix: ""
  nats: { port: 4222, tls: { enabled: false, dir: /etc/nats-certs/nats } }
  cluster:
    enabled: false
    port: 6222
    replicas: 3
    noAdvertise: true
    routeURLs: { useFQDN: false, k8sClusterDomain: cluster.local }
    tls: { enabled: false, dir: /etc/nats-certs/cluster }
  leafnodes: { enabled: false, port: 7422, tls: { enabled: false, dir: /etc/nats-certs/leafnodes } }
  websocket: { enabled: false, port: 8080, tls: { enabled: false, dir: /etc/nats-certs/websocket } }
  mqtt: { enabled: false, port: 1883, tls: { enabled: false, dir: /etc/nats-certs/mqtt } }
  gateway: { enabled: false, port: 7222, tls: { enabled: false, dir: /etc/nats-certs/gateway } }
  monitor: { enabled: true, port: 8222 }
  profiling: { enabled: false, port: 65432 }
  jetstream:
    enabled: false
    fileStore: { enabled: true, dir: /data, pvc: { enabled: true, size: 10Gi } }
    memoryStore: { enabled: false, maxSize: 1Gi }
  resolver: { enabled: false, dir: /data/resolver }
container: { image: { repository: nats } }
