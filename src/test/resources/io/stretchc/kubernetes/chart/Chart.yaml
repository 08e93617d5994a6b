apiVersion: v2
name: minimal-nats
description: Has the shape of the official NATS chart, as far as the values for the Kubernetes driver use it.
version: 1.0.0
