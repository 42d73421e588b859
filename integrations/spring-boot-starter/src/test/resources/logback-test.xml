<configuration>
  <appender name="console" class="ch.qos.logback.core.ConsoleAppender">
    <encoder><pattern>%d{HH:mm:ss.SSS} %level %logger{0}: %msg%n</pattern></encoder>
  </appender>
  <logger name="dev.hearsay.node.arrival" level="WARN"/>
  <root level="ERROR"><appender-ref ref="console"/></root>
  <logger name="dev.hearsay.spring.HearsayLockProvider" level="WARN"/>
  <logger name="dev.hearsay.spring.JoinHold" level="WARN"/>
  <logger name="dev.hearsay.spring.LockNames" level="WARN"/>
  <logger name="dev.hearsay.spring.join.FirstJoin" level="WARN"/>
</configuration>
