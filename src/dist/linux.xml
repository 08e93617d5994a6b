<!-- The archive for Linux, with a Java runtime. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>linux-${linux.architecture}</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/stage/stretchc</directory>
      <outputDirectory/>
    </fileSet>
  </fileSets>
</assembly>
