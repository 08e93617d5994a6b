<?xml version="1.0" encoding="UTF-8"?>
<!-- The frame of the manual as a web site: mvn -B -Psite-html site -->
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
    <menu name="stretchc">
      <item name="Manual" href="README.html"/>
      <item name="First topology" href="first-topology.html"/>
      <item name="Lose a site" href="lost-site.html"/>
      <item name="Change a cluster" href="changes.html"/>
      <item name="Stream settings" href="stream-settings.html"/>
      <item name="Pipelines" href="pipelines.html"/>
      <item name="Take over a cluster" href="take-over.html"/>
      <item name="Commands" href="reference/commands.html"/>
      <item name="Keys of a topology" href="reference/topology.html"/>
    </menu>
  </body>
</site>
