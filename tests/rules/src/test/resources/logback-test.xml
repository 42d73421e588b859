<configuration>
  <!-- ArchUnit tells at DEBUG about each class it reads. -->
  <root level="WARN"/>
</configuration>
