# Hearsay in a container: the agent, the command line, and with it the simulator.
#
#   mvn -B -DskipTests -pl agent -am package
#   docker build -f deploy/Dockerfile -t hearsay .
#   docker run --rm hearsay sim run rack-loss
#   docker run --rm hearsay agent -probe-addr=0.0.0.0:7475
#
# For agents, prefer deploy/image/build: its image has the command "hearsay", with the JVM options that suit them.
#
# The build's context is the folder of the repository; only the jar is taken from it.
FROM eclipse-temurin:17-jre
# The first process of a container has to collect what event handlers leave in the background. Java does not.
RUN apt-get update && apt-get install -y --no-install-recommends tini && rm -rf /var/lib/apt/lists/*
COPY agent/target/hearsay.jar /opt/hearsay/hearsay.jar
# Nothing of it needs root.
USER 10001
WORKDIR /data
ENTRYPOINT ["tini", "--", "java", "-XX:+UseParallelGC", "-XX:MaxRAMPercentage=70", "-jar", "/opt/hearsay/hearsay.jar"]
