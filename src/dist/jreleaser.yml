# Publishes what release.sh made: see "Commits and releases" in src/docs/contributing/architecture.md
project:
  name: stretchc
  description: Configuration management and disaster recovery for NATS JetStream clusters
  longDescription: Configuration management and disaster recovery for NATS JetStream clusters that span data centres
  license: Apache-2.0
  authors: [stretchc]
  copyright: stretchc
  links:
    homepage: https://github.com/stretchc/stretchc
  languages:
    java:
      groupId: io.stretchc
      version: 17

release:
  github:
    owner: stretchc
    changelog:
      external: target/release-notes.md

distributions:
  stretchc:
    type: JAVA_BINARY
    executable:
      name: stretchc
    artifacts:
      - path: target/dist/stretchc-{{projectVersion}}.tar.gz

files:
  globs:
    - pattern: target/dist/*
