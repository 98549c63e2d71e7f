<component name="ProjectRunConfigurationManager">
  <configuration default="false" name="Lifeboat" type="Application" factoryName="Application">
    <option name="MAIN_CLASS_NAME" value="io.lifeboat.console.Launcher" />
    <module name="app" />
    <option name="VM_PARAMETERS" value="-Djava.util.concurrent.ForkJoinPool.common.parallelism=8 --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow --add-opens=java.base/java.util=ALL-UNNAMED --add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED" />
    <method v="2">
      <option name="Make" enabled="true" />
    </method>
  </configuration>
</component>
