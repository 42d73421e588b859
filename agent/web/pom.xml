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
  </properties>

  <dependencies>
    <!-- The site serves its engine.js. -->
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay-lab</artifactId>
    </dependency>
    <!-- Two files of it are part of the site. -->
    <dependency>
      <groupId>org.webjars</groupId>
      <artifactId>d3js</artifactId>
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
          <include>dev/hearsay/web/webjar.properties</include>
        </includes>
      </resource>
      <!-- Scripts have braces of their own: the build must not fill them in. -->
      <resource>
        <directory>src/main/resources</directory>
        <excludes>
          <exclude>dev/hearsay/web/webjar.properties</exclude>
        </excludes>
      </resource>
      <!-- The documents, for those who have nothing but the program: the pages link to them. -->
      <resource>
        <directory>${project.basedir}/../..</directory>
        <targetPath>dev/hearsay/web/manual</targetPath>
        <includes>
          <include>*.md</include>
          <include>docs/**/*.md</include>
          <include>docs/**/*.svg</include>
          <include>docs/**/*.png</include>
        </includes>
      </resource>
    </resources>
  </build>
</project>
