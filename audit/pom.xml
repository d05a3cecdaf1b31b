<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>kraftaudit</groupId>
    <artifactId>kraft-audit</artifactId>
    <version>${revision}</version>
  </parent>
  <artifactId>audit</artifactId>
  <name>kraft-audit audit</name>

  <properties>
    <!-- Resources that each build makes again. They only replace older ones if they differ, or Maven would compile the tests and
         the window again. -->
    <made>${project.build.directory}/made</made>
    <fix.jar>${made}/kraftaudit/audit/remedy/repair/fix.jar</fix.jar>
  </properties>

  <dependencies>
    <dependency>
      <groupId>kraftaudit</groupId>
      <artifactId>replay</artifactId>
    </dependency>
    <dependency>
      <groupId>tools.jackson.core</groupId>
      <artifactId>jackson-databind</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-csv</artifactId>
    </dependency>
    <dependency>
      <groupId>org.commonmark</groupId>
      <artifactId>commonmark</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-compress</artifactId>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-compiler-plugin</artifactId>
        <executions>
          <execution>
            <id>default-testCompile</id>
            <configuration>
              <!-- The tests drive a simulation from those of replay, with types that only our own modules may see. -->
              <useModulePath>false</useModulePath>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- The simulated controllers write what Kafka logs to their server.log. -->
          <systemPropertyVariables>
            <slf4j.provider>kraftaudit.replay.raft.KafkaLogging</slf4j.provider>
            <slf4j.internal.verbosity>WARN</slf4j.internal.verbosity>
          </systemPropertyVariables>
        </configuration>
      </plugin>
      <!-- The tests of the window run commands too. -->
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <includes>
                <include>kraftaudit/**</include>
              </includes>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <!-- The version and the commit; a source archive without a repository has no commit. Plugins for this name the commit
               of another checkout when they run in a linked worktree, or complain about a detached one. -->
          <execution>
            <id>version</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target xmlns:if="ant:if">
                <available file="${maven.multiModuleProjectDirectory}/.git" property="repository" />
                <exec if:set="repository" executable="git" outputproperty="commit" failifexecutionfails="false">
                  <arg line="rev-parse --short=9 HEAD" />
                </exec>
                <copy todir="${made}" overwrite="true">
                  <fileset dir="${project.basedir}/src/main/filtered" />
                  <filterchain>
                    <expandproperties />
                  </filterchain>
                </copy>
              </target>
            </configuration>
          </execution>
          <!-- A plan's fix.jar runs on Kafka's nodes during an outage, with the Java that Kafka has there. So these sources
               are compiled once more for Java 17, the oldest that runs Kafka 4. -->
          <execution>
            <id>repair-program</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <delete dir="${project.build.directory}/fix" file="${fix.jar}" />
                <mkdir dir="${project.build.directory}/fix" />
                <dirname file="${fix.jar}" property="fix.folder" />
                <mkdir dir="${fix.folder}" />
                <javac srcdir="${project.basedir}/src/main/java:${project.basedir}/../reader/src/main/java" sourcepath=""
                       includesfile="${project.basedir}/src/main/fix-sources.txt" destdir="${project.build.directory}/fix"
                       classpathref="maven.compile.classpath" release="17" encoding="UTF-8" debug="true"
                       includeantruntime="false" createMissingPackageInfoClass="false" />
                <!-- Without compression and with a fixed time, so that the bytes do not depend on the machine. -->
                <zip destfile="${fix.jar}" basedir="${project.build.directory}/fix" compress="false" filesonly="true"
                     modificationtime="2026-01-01T00:00" />
                <copy todir="${project.build.outputDirectory}" overwrite="true">
                  <fileset dir="${made}">
                    <different targetdir="${project.build.outputDirectory}" />
                  </fileset>
                </copy>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- The launcher runs the command line from here. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>runtime-jars</id>
            <phase>package</phase>
            <goals>
              <goal>copy-dependencies</goal>
            </goals>
            <configuration>
              <includeScope>runtime</includeScope>
              <outputDirectory>${project.build.directory}/lib</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <id>test-dependencies</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <dependency>
          <groupId>kraftaudit</groupId>
          <artifactId>reader</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>kraftaudit</groupId>
          <artifactId>replay</artifactId>
          <type>test-jar</type>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.networknt</groupId>
          <artifactId>json-schema-validator</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-clients</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>jmh-core</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.openjdk.jmh</groupId>
          <artifactId>jmh-generator-annprocess</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-metadata</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-raft</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-tools</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.apache.kafka</groupId>
          <artifactId>kafka-tools-api</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>tools.jackson.dataformat</groupId>
          <artifactId>jackson-dataformat-csv</artifactId>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>com.contrastsecurity</groupId>
          <artifactId>java-sarif</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
  </profiles>
</project>
