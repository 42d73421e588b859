<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.hearsay</groupId>
    <artifactId>hearsay-parent</artifactId>
    <version>${revision}</version>
    <relativePath>../../pom.xml</relativePath>
  </parent>

  <artifactId>hearsay-core</artifactId>
  <name>Hearsay core</name>
  <description>The SWIM gossip protocol with Lifeguard, and CRDT replication, as state machines without I/O. A part of Hearsay's cluster library.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
    <test.jit>${test.jit.optimizing}</test.jit>
  </properties>

  <build>
    <plugins>
      <plugin>
        <groupId>org.apache.maven.plugins</groupId>
        <artifactId>maven-jar-plugin</artifactId>
        <configuration>
          <archive>
            <manifestEntries>
              <Automatic-Module-Name>dev.hearsay.core</Automatic-Module-Name>
              <Public-Packages>dev.hearsay.core,dev.hearsay.core.coordinate,dev.hearsay.core.state</Public-Packages>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
