package dev.hearsay.eureka;

import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.SpringBootApplication;
import org.springframework.cloud.netflix.eureka.server.EnableEurekaServer;

/** A Eureka server. Its settings come from the command line. */
@SpringBootApplication
@EnableEurekaServer
public class EurekaServer {
    EurekaServer() {}

    public static void main(String[] args) {
        SpringApplication.run(EurekaServer.class, args);
    }
}
