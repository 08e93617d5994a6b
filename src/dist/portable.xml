<!-- The archive for any machine that has Java. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0">
  <id>portable</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <fileSets>
    <fileSet>
      <directory>${project.build.directory}/stage/stretchc</directory>
      <outputDirectory/>
      <excludes>
        <exclude>runtime/**</exclude>
        <exclude>lib/*.jsa</exclude>
      </excludes>
    </fileSet>
  </fileSets>
</assembly>
