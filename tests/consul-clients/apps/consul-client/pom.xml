<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance" xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <parent>
    <groupId>dev.hearsay</groupId>
    <artifactId>hearsay-clients-apps</artifactId>
    <version>1.0.0</version>
  </parent>

  <artifactId>hearsay-clients-consul-client</artifactId>
  <name>An application with consul-client</name>

  <dependencies>
    <dependency>
      <groupId>org.kiwiproject</groupId>
      <artifactId>consul-client</artifactId>
      <version>1.12.2</version>
    </dependency>
  </dependencies>
</project>
