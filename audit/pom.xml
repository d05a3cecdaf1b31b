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

  <dependencies>
    <dependency>
      <groupId>kraftaudit</groupId>
      <artifactId>replay</artifactId>
    </dependency>
    <dependency>
      <groupId>com.fasterxml.jackson.core</groupId>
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
    <dependency>
      <groupId>org.tukaani</groupId>
      <artifactId>xz</artifactId>
      <version>${xz.version}</version>
    </dependency>
    <dependency>
      <groupId>com.github.luben</groupId>
      <artifactId>zstd-jni</artifactId>
      <version>${zstd.version}</version>
    </dependency>
  </dependencies>

  <build>
    <resources>
      <resource>
        <directory>src/main/resources</directory>
      </resource>
      <resource>
        <!-- The version, for reports. -->
        <directory>src/main/filtered</directory>
        <filtering>true</filtering>
      </resource>
    </resources>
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
      <!-- The commit, which the version option prints; a source archive without a repository has none. Plugins for this name
           the commit of another checkout when they run in a linked worktree, or complain about a detached one. -->
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>commit</id>
            <phase>initialize</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <exportAntProperties>true</exportAntProperties>
              <target xmlns:if="ant:if">
                <available file="${maven.multiModuleProjectDirectory}/.git" property="repository" />
                <exec if:set="repository" executable="git" outputproperty="commit" failifexecutionfails="false">
                  <arg line="rev-parse --short=9 HEAD" />
                </exec>
              </target>
            </configuration>
          </execution>
          <!-- The classes that commands load, from which the launcher's first start makes an archive. -->
          <execution>
            <id>class-list</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="launcher" value="${project.build.directory}/launcher" />
                <java classname="kraftaudit.audit.cli.Rehearsal" classpathref="maven.runtime.classpath" fork="true"
                      failonerror="true" output="${launcher}.version" logError="true">
                  <!-- Another time zone or language would load other classes. -->
                  <env key="TZ" value="UTC" />
                  <env key="LC_ALL" value="C.UTF-8" />
                  <jvmarg value="-XX:TieredStopAtLevel=1" />
                  <jvmarg value="-XX:DumpLoadedClassList=${launcher}.loaded" />
                  <arg file="${project.basedir}/../samples" />
                </java>
                <!-- Any Java has to read the list, so it keeps only what all of them write: names, and then lambdas. -->
                <concat destfile="${launcher}.classes">
                  <file file="${launcher}.loaded" />
                  <filterchain>
                    <containsregex pattern="^([^@# ]+)( id: [0-9]+)?$" replace="\1" />
                    <sortfilter />
                    <uniqfilter />
                  </filterchain>
                </concat>
                <concat destfile="${launcher}.classes" append="true">
                  <file file="${launcher}.loaded" />
                  <filterchain>
                    <containsregex pattern="^@lambda-" />
                    <sortfilter />
                  </filterchain>
                </concat>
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
          <groupId>com.tngtech.archunit</groupId>
          <artifactId>archunit</artifactId>
          <version>1.5.1</version>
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
          <groupId>com.fasterxml.jackson.dataformat</groupId>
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
