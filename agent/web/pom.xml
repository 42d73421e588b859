<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.hearsay</groupId>
    <artifactId>hearsay-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>hearsay-web</artifactId>
  <name>Hearsay web</name>
  <description>The pages: dashboard, lab and manual.</description>

  <properties>
    <commonmark.version>0.33.0</commonmark.version>
    <highlightjs.version>11.11.1</highlightjs.version>
    <lunr.version>2.3.9</lunr.version>
  </properties>

  <dependencies>
    <!-- The site serves its engine.js. -->
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay-lab</artifactId>
    </dependency>
    <!-- Charts, syntax highlighting and search: webjars.properties lists the files that the site serves. -->
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>d3</artifactId>
    </dependency>
    <dependency>
      <groupId>org.webjars</groupId>
      <artifactId>highlightjs</artifactId>
      <version>${highlightjs.version}</version>
    </dependency>
    <dependency>
      <groupId>org.webjars.npm</groupId>
      <artifactId>lunr</artifactId>
      <version>${lunr.version}</version>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-core</artifactId>
    </dependency>
    <!-- The documents are Markdown. -->
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-heading-anchor</artifactId>
      <version>${commonmark.version}</version>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay-lab</artifactId>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
        <filtering>true</filtering>
        <includes>
          <include>dev/hearsay/web/webjars.properties</include>
        </includes>
      </resource>
      <!-- Scripts have braces of their own: the build must not fill them in. -->
      <resource>
        <directory>src/main/resources</directory>
        <excludes>
          <exclude>dev/hearsay/web/webjars.properties</exclude>
        </excludes>
      </resource>
      <!-- The documents, and the examples and deployment files that they link to. Each becomes a page. -->
      <resource>
        <directory>${project.basedir}/../..</directory>
        <targetPath>dev/hearsay/web/manual</targetPath>
        <includes>
          <include>*.md</include>
          <include>docs/**/*.md</include>
          <include>docs/**/*.svg</include>
          <include>docs/**/*.png</include>
          <include>examples/*/*.md</include>
          <include>examples/*/*.py</include>
          <include>examples/*/*.yaml</include>
          <include>examples/*/pom.xml</include>
          <include>examples/*/run</include>
          <include>examples/*/src/main/**</include>
          <include>*/README.md</include>
          <include>*/*/README.md</include>
          <include>*/*/design/*.md</include>
          <include>deploy/helm/hearsay/values.yaml</include>
          <include>deploy/image/build</include>
          <include>deploy/*/*.yaml</include>
        </includes>
        <excludes>
          <exclude>**/package-info.java</exclude>
        </excludes>
      </resource>
    </resources>
  </build>
</project>
