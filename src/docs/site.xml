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
    <menu name="Start">
      <item name="Manual" href="README.html"/>
      <item name="Installation" href="install.html"/>
      <item name="Getting started" href="getting-started.html"/>
      <item name="Concepts" href="concepts.html"/>
      <item name="Importing a cluster" href="import.html"/>
    </menu>
    <menu name="Choose a design">
      <item name="Stretched clusters" href="stretched-clusters.html"/>
      <item name="Mirrored clusters" href="mirrored-clusters.html"/>
      <item name="Super-clusters" href="super-clusters.html"/>
      <item name="Leaf nodes" href="leaf-nodes.html"/>
    </menu>
    <menu name="Set up">
      <item name="Topology" href="topology.html"/>
      <item name="Environments" href="environments.html"/>
      <item name="Operator mode" href="operator-mode.html"/>
      <item name="Linux hosts" href="deployment.html"/>
      <item name="Kubernetes" href="kubernetes.html"/>
      <item name="Preparing for production" href="production.html"/>
    </menu>
    <menu name="Operate">
      <item name="Changing a cluster" href="changes.html"/>
      <item name="Streams and consumers" href="stream-settings.html"/>
      <item name="CI/CD pipelines" href="pipelines.html"/>
      <item name="Monitoring" href="monitoring.html"/>
      <item name="Backup and restore" href="backup.html"/>
      <item name="Labs and drills" href="labs.html"/>
      <item name="Incident runbook" href="runbook.html"/>
      <item name="Troubleshooting" href="troubleshooting.html"/>
    </menu>
    <menu name="Look up">
      <item name="Commands" href="reference/commands.html"/>
      <item name="Topology keys" href="reference/topology.html"/>
      <item name="Finding codes" href="reference/codes.html"/>
      <item name="Further reference" href="reference/README.html"/>
    </menu>
  </body>
</site>
