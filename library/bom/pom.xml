<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.hearsay</groupId>
    <artifactId>hearsay-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>hearsay-bom</artifactId>
  <packaging>pom</packaging>
  <name>Hearsay BOM</name>
  <description>The bill of materials (BOM) of Hearsay's gossip and cluster libraries: import it, and leave their versions out.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
  </properties>

  <!-- The libraries that are published. Tests hold each of them to what a repository and its readers expect. -->
  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-core</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-wire</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-api</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-node</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-cache</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-sim</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-gossipsub</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-gossipsub-sim</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-learning</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>dev.hearsay</groupId>
        <artifactId>hearsay-spring-boot-starter</artifactId>
        <version>${project.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-resources-plugin</artifactId>
        <executions>
          <execution>
            <!-- There is no jar that it could be in. -->
            <id>licence</id>
            <phase>none</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <configuration>
          <flattenMode>bom</flattenMode>
          <updatePomFile>true</updatePomFile>
          <pomElements>
            <dependencies>remove</dependencies>
            <dependencyManagement>extended_interpolate</dependencyManagement>
            <properties>remove</properties>
          </pomElements>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
