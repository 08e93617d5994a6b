<?xml version="1.0" encoding="UTF-8"?>
<!-- Layout of the manual's web site. Build it with: mvn -B -Psite-html site -->
<site xmlns="http://maven.apache.org/SITE/2.0.0" name="stretchc">
  <skin>
    <groupId>org.apache.maven.skins</groupId>
    <artifactId>maven-fluido-skin</artifactId>
    <version>2.0.0-M9</version>
  </skin>
  <publishDate position="none"/>
  <body>
    <!-- On a phone, wide tables and commands scroll on their own. Headings get the anchors that links in Markdown name. -->
    <head><![CDATA[<style>
      pre, pre code { white-space: pre; word-break: normal; overflow-x: auto; }
      table { display: block; overflow-x: auto; }
    </style>
    <script>
      addEventListener("DOMContentLoaded", () => {
        for (const h of document.querySelectorAll("h1, h2, h3, h4")) {
          h.id = h.textContent.trim().toLowerCase().replace(/[^\w\s-]/g, "").replace(/\s/g, "-");
        }
        document.getElementById(location.hash.slice(1))?.scrollIntoView();
      });
    </script>]]></head>
    <menu name="Start here">
      <item name="Manual" href="README.html"/>
      <item name="Installation" href="install.html"/>
      <item name="Concepts" href="concepts.html"/>
      <item name="Getting started" href="getting-started.html"/>
      <item name="Failover tutorial" href="failover-tutorial.html"/>
      <item name="Importing a cluster" href="import.html"/>
    </menu>
    <menu name="Operations">
      <item name="Incident runbook" href="runbook.html"/>
      <item name="Topology" href="topology.html"/>
      <item name="Deployment" href="deployment.html"/>
      <item name="Kubernetes" href="kubernetes.html"/>
      <item name="Changing a cluster" href="changes.html"/>
      <item name="Streams and consumers" href="stream-settings.html"/>
      <item name="CI/CD pipelines" href="pipelines.html"/>
      <item name="Monitoring" href="monitoring.html"/>
      <item name="Backup and restore" href="backup.html"/>
      <item name="Disaster recovery" href="disaster-recovery.html"/>
      <item name="Mirrored clusters" href="mirrored-clusters.html"/>
      <item name="Damaged replicas" href="damaged-replicas.html"/>
      <item name="Super-clusters" href="super-clusters.html"/>
      <item name="Application and tenant streams" href="tenants.html"/>
      <item name="Labs and drills" href="labs.html"/>
      <item name="Troubleshooting" href="troubleshooting.html"/>
    </menu>
    <menu name="Reference">
      <item name="Commands" href="reference/commands.html"/>
      <item name="Topology keys" href="reference/topology.html"/>
      <item name="Topology keys on running servers" href="reference/keys-on-servers.html"/>
      <item name="Topology files" href="reference/topology-files.html"/>
      <item name="Stream and consumer settings" href="reference/jetstream-settings.html"/>
      <item name="Effects of stream changes" href="reference/stream-changes.html"/>
      <item name="Server changes with side effects" href="reference/server-changes.html"/>
      <item name="Plans" href="reference/plans.html"/>
      <item name="Safety checks" href="reference/safety-checks.html"/>
      <item name="Failover rules" href="reference/failover.html"/>
      <item name="Kept stores" href="reference/kept-stores.html"/>
      <item name="Mirroring" href="reference/mirroring.html"/>
      <item name="Deletions in mirrored clusters" href="reference/mirrored-deletions.html"/>
      <item name="Plans without account credentials" href="reference/system-account.html"/>
      <item name="SSH driver" href="reference/ssh-driver.html"/>
      <item name="Kubernetes driver" href="reference/kubernetes-driver.html"/>
      <item name="Import sources" href="reference/import-sources.html"/>
      <item name="Health states" href="reference/health.html"/>
      <item name="Metrics" href="reference/metrics.html"/>
      <item name="Pipeline jobs" href="reference/pipeline-jobs.html"/>
      <item name="Pull request comments" href="reference/pull-requests.html"/>
      <item name="Drill scenarios" href="reference/drills.html"/>
      <item name="One topology for each cluster" href="reference/connected-clusters.html"/>
      <item name="Lab environments" href="reference/lab-environments.html"/>
      <item name="Limits" href="reference/limits.html"/>
    </menu>
    <menu name="nats-server">
      <item name="Versions" href="reference/releases.html"/>
      <item name="Known problems" href="reference/known-problems.html"/>
      <item name="Version notes" href="reference/version-notes.html"/>
    </menu>
    <menu name="Project">
      <item name="Performance" href="performance.html"/>
      <item name="Changelog" href="CHANGELOG.html"/>
      <item name="Architecture" href="architecture.html"/>
      <item name="Design decisions" href="decisions.html"/>
    </menu>
  </body>
</site>
