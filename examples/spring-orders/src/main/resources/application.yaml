hearsay:
  bind: 127.0.0.1:0
  # The gateway. In Kubernetes this is the name of a headless service.
  seeds: 127.0.0.1:7946

server:
  address: 127.0.0.1
  port: 0

management:
  endpoints.web.exposure.include: health,hearsay,metrics
  endpoint.health.show-details: always

spring.profiles.default: gateway
---
spring.config.activate.on-profile: gateway
spring.application.name: gateway
hearsay.bind: 127.0.0.1:7946
server.port: 8080
---
spring.config.activate.on-profile: orders
spring.application.name: orders
# A second report would do no harm. For a job that must never overlap, name hearsay.voters instead.
hearsay.shedlock: claims
hearsay.stomp.enabled: true
---
spring.config.activate.on-profile: stock
spring.application.name: stock
