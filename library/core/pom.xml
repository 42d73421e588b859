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
  <description>The gossip protocols as state machines: no clock, no thread, no socket.</description>

  <properties>
    <maven.deploy.skip>false</maven.deploy.skip>
    <internal.packages>dev.hearsay.core.detector,dev.hearsay.core.dissemination,dev.hearsay.core.event,dev.hearsay.core.query,dev.hearsay.core.state.exchange,dev.hearsay.core.state.merge,dev.hearsay.core.state.spread,dev.hearsay.core.state.table,dev.hearsay.core.state.time,dev.hearsay.core.sync</internal.packages>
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
              <Public-Packages>dev.hearsay.core,dev.hearsay.core.coordinate,dev.hearsay.core.membership,dev.hearsay.core.state</Public-Packages>
            </manifestEntries>
          </archive>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
