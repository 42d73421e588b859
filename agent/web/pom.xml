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
  <description>The core and the simulator in JavaScript, and a check that they behave there as on the JVM.</description>


  <properties>
    <test.jit>-XX:TieredStopAtLevel=4</test.jit>
  </properties>

  <dependencies>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay-sim</artifactId>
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
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-gfm-tables</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark-ext-heading-anchor</artifactId>
    </dependency>
    <dependency>
      <groupId>org.teavm</groupId>
      <artifactId>teavm-classlib</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>dev.hearsay</groupId>
      <artifactId>hearsay-experiment</artifactId>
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
    <plugins>
      <plugin>
        <groupId>org.teavm</groupId>
        <artifactId>teavm-maven-plugin</artifactId>
        <executions>
          <execution>
            <id>to-javascript</id>
            <goals>
              <goal>compile</goal>
            </goals>
            <phase>process-classes</phase>
            <configuration>
              <mainClass>dev.hearsay.web.lab.Lab</mainClass>
              <targetType>JAVASCRIPT</targetType>
              <targetDirectory>${project.build.outputDirectory}/dev/hearsay/web/site/engine</targetDirectory>
              <targetFileName>engine.js</targetFileName>
              <jsModuleType>ES2015</jsModuleType>
              <minifying>true</minifying>
              <optimizationLevel>ADVANCED</optimizationLevel>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
