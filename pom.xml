<?xml version="1.0" encoding="UTF-8"?>
<project xmlns="http://maven.apache.org/POM/4.0.0" xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>kraftaudit</groupId>
  <artifactId>kraft-audit</artifactId>
  <version>${revision}</version>
  <packaging>pom</packaging>
  <name>kraft-audit</name>
  <description>Offline auditor of Apache Kafka KRaft metadata logs</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0</url>
    </license>
  </licenses>

  <!-- A Maven repository asks for these. Set project.home before you publish. -->
  <url>${project.home}</url>
  <developers>
    <developer>
      <name>The kraft-audit developers</name>
      <url>${project.home}</url>
    </developer>
  </developers>
  <scm>
    <url>${project.home}</url>
    <connection>scm:git:${project.home}.git</connection>
  </scm>

  <modules>
    <module>reader</module>
    <module>replay</module>
    <module>audit</module>
    <module>gui</module>
  </modules>

  <properties>
    <!-- The version of kraft-audit. The modules, the launcher and the scripts all read it from here. -->
    <revision>0.9.0</revision>

    <maven.compiler.release>25</maven.compiler.release>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <project.build.outputTimestamp>2026-01-01T00:00:00Z</project.build.outputTimestamp>

    <project.home>https://example.org/kraft-audit</project.home>

    <!-- The quick tier of the tests. It is over before Java's second compiler would pay off. See docs/testing.md. -->
    <tier>quick</tier>
    <tier.tags>!slow</tier.tags>
    <tier.compilers>-XX:TieredStopAtLevel=1</tier.compilers>

    <!-- A long test that comes last leaves one core idle. The simulations and fuzzers are at the end of the alphabet. -->
    <test.order>reversealphabetical</test.order>

    <!-- The one program to run by Maven is the campaign of the simulation, in replay. -->
    <exec.skip>true</exec.skip>
    <exec.mainClass>kraftaudit.simulation.Campaign</exec.mainClass>
    <exec.classpathScope>test</exec.classpathScope>

    <jackson.version>3.3.1</jackson.version>
    <!-- Only for the tests that hand JSON to Kafka's classes. -->
    <jackson2.version>2.23.1</jackson2.version>
    <picocli.version>4.7.7</picocli.version>
    <commons-csv.version>1.14.1</commons-csv.version>
    <snakeyaml.version>2.7</snakeyaml.version>
    <commonmark.version>0.33.0</commonmark.version>
    <commons-compress.version>1.28.0</commons-compress.version>
    <commons-io.version>2.22.0</commons-io.version>
    <xz.version>1.13</xz.version>
    <zstd.version>1.6.0-3</zstd.version>
    <!-- Not 27: we could only get its jars for Linux, and the archive has the window for macOS and Windows too. -->
    <javafx.version>26.0.2</javafx.version>
    <atlantafx.version>3.0.0</atlantafx.version>
    <ikonli.version>12.4.0</ikonli.version>

    <kafka.version>4.4.0</kafka.version>
    <!-- The last release with the record layouts of 3.0 to 3.2, of which the schemas alone are taken. -->
    <kafka.old.version>3.2.3</kafka.old.version>
    <log4j.version>2.26.1</log4j.version>
    <jmh.version>1.37</jmh.version>
    <slf4j.version>2.0.20</slf4j.version>
    <junit.version>6.1.3</junit.version>
    <json-schema-validator.version>3.0.9</json-schema-validator.version>
    <java-sarif.version>2.0</java-sarif.version>
    <checkstyle.version>14.6.0</checkstyle.version>
    <testfx.version>4.0.18</testfx.version>
  </properties>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.junit</groupId>
        <artifactId>junit-bom</artifactId>
        <version>${junit.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>tools.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>com.fasterxml.jackson</groupId>
        <artifactId>jackson-bom</artifactId>
        <version>${jackson2.version}</version>
        <type>pom</type>
        <scope>import</scope>
      </dependency>
      <dependency>
        <groupId>kraftaudit</groupId>
        <artifactId>reader</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>kraftaudit</groupId>
        <artifactId>reader</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>kraftaudit</groupId>
        <artifactId>replay</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>kraftaudit</groupId>
        <artifactId>replay</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>kraftaudit</groupId>
        <artifactId>audit</artifactId>
        <version>${project.version}</version>
      </dependency>
      <dependency>
        <groupId>kraftaudit</groupId>
        <artifactId>audit</artifactId>
        <version>${project.version}</version>
        <type>test-jar</type>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-csv</artifactId>
        <version>${commons-csv.version}</version>
      </dependency>
      <dependency>
        <groupId>org.yaml</groupId>
        <artifactId>snakeyaml</artifactId>
        <version>${snakeyaml.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.commonmark</groupId>
        <artifactId>commonmark-ext-gfm-tables</artifactId>
        <version>${commonmark.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.commons</groupId>
        <artifactId>commons-compress</artifactId>
        <version>${commons-compress.version}</version>
      </dependency>
      <dependency>
        <groupId>commons-io</groupId>
        <artifactId>commons-io</artifactId>
        <version>${commons-io.version}</version>
      </dependency>
      <!-- Managed, so that Maven need not read the releases that other libraries name. -->
      <dependency>
        <groupId>org.openjfx</groupId>
        <artifactId>javafx-controls</artifactId>
        <version>${javafx.version}</version>
      </dependency>
      <dependency>
        <groupId>com.networknt</groupId>
        <artifactId>json-schema-validator</artifactId>
        <version>${json-schema-validator.version}</version>
      </dependency>
      <!-- Brings the schema of SARIF 2.1.0 as OASIS published it; its classes are not used. -->
      <dependency>
        <groupId>com.contrastsecurity</groupId>
        <artifactId>java-sarif</artifactId>
        <version>${java-sarif.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <!-- For benchmarks, which are run by hand. -->
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-core</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <dependency>
        <groupId>org.openjdk.jmh</groupId>
        <artifactId>jmh-generator-annprocess</artifactId>
        <version>${jmh.version}</version>
      </dependency>
      <!-- Kafka's own classes are oracle and file writer of the tests, never part of the product. -->
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-clients</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-metadata</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-raft</artifactId>
        <version>${kafka.version}</version>
      </dependency>
      <!-- kafka-dump-log, with nothing of what its jar needs for other tools. -->
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-tools</artifactId>
        <version>${kafka.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.apache.kafka</groupId>
        <artifactId>kafka-tools-api</artifactId>
        <version>${kafka.version}</version>
        <exclusions>
          <exclusion>
            <groupId>*</groupId>
            <artifactId>*</artifactId>
          </exclusion>
        </exclusions>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>3.5.0</version>
          <executions>
            <execution>
              <!-- Jars of an older build would lie beside their successors, and Maven warns of each that it overwrites. -->
              <id>old-runtime-jars</id>
              <phase>prepare-package</phase>
              <goals>
                <goal>clean</goal>
              </goals>
              <configuration>
                <excludeDefaultDirectories>true</excludeDefaultDirectories>
                <filesets>
                  <fileset>
                    <directory>${project.build.directory}/lib</directory>
                  </fileset>
                </filesets>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>3.5.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>3.11.0</version>
          <!-- We only copy and unpack. What these libraries bring along, mostly for HTML reports, would be a third of the files
               that the first run downloads. The versions are the plugin's own. -->
          <dependencies>
            <dependency>
              <groupId>org.apache.maven.reporting</groupId>
              <artifactId>maven-reporting-impl</artifactId>
              <version>4.0.0</version>
              <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
            </dependency>
            <dependency>
              <groupId>org.apache.velocity.tools</groupId>
              <artifactId>velocity-tools-generic</artifactId>
              <version>3.1</version>
              <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
            </dependency>
            <dependency>
              <groupId>org.apache.velocity</groupId>
              <artifactId>velocity-engine-core</artifactId>
              <version>2.4.1</version>
              <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
            </dependency>
            <dependency>
              <groupId>org.apache.maven.shared</groupId>
              <artifactId>maven-artifact-transfer</artifactId>
              <version>0.13.1</version>
              <exclusions><exclusion><groupId>*</groupId><artifactId>*</artifactId></exclusion></exclusions>
            </dependency>
          </dependencies>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>3.22.0</version>
        </plugin>
        <plugin>
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>exec-maven-plugin</artifactId>
          <version>3.8.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>3.2.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>3.8.0</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>3.16.0</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <!-- The benchmarks' code is made by the script that runs them. -->
            <proc>none</proc>
            <compilerArgs>
              <arg>-Xlint:all</arg>
              <!-- Kafka and TestFX are automatic modules or class-path jars; only that lint is of no use here. -->
              <arg>-Xlint:-requires-automatic</arg>
              <arg>-Xlint:-requires-transitive-automatic</arg>
              <!-- commons-csv names annotations of a tool that it does not bring along. -->
              <arg>-Xlint:-classfile</arg>
              <arg>-Werror</arg>
              <!-- Concatenation as plain code: a start would have to spin a class for each shape of it. -->
              <arg>-XDstringConcat=inline</arg>
            </compilerArgs>
          </configuration>
          <executions>
            <execution>
              <id>default-testCompile</id>
              <configuration>
                <compilerArgs combine.children="append">
                  <!-- Nobody depends on what tests export. -->
                  <arg>-Xlint:-exports</arg>
                </compilerArgs>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>3.5.1</version>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>3.7.0</version>
          <configuration>
            <!-- Kafka's jars share packages between them, which the module path forbids; the borders are checked
                 when the main code is compiled. -->
            <useModulePath>false</useModulePath>
            <trimStackTrace>false</trimStackTrace>
            <groups>${tier.tags}</groups>
            <systemPropertyVariables>
              <tier>${tier}</tier>
            </systemPropertyVariables>
            <!-- Two processes keep two cores busy. -->
            <forkCount>2</forkCount>
            <runOrder>${test.order}</runOrder>
            <!-- The initial sizes avoid full collections while a process warms up. Only Linux has the option for huge pages.
                 The codecs and JavaFX have native libraries, and Kafka's classes use Unsafe. -->
            <argLine>
              -XX:+UseSerialGC ${tier.compilers} -XX:ReservedCodeCacheSize=240m -Xms768m -XX:MetaspaceSize=256m
              -XX:+IgnoreUnrecognizedVMOptions -XX:+UseTransparentHugePages
              --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow
            </argLine>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>3.8.0</version>
        <inherited>false</inherited>
        <executions>
          <execution>
            <id>required-versions</id>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireJavaVersion>
                  <version>${maven.compiler.release}</version>
                </requireJavaVersion>
                <requireMavenVersion>
                  <version>3.10</version>
                </requireMavenVersion>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <!-- Writes the version into the poms that are installed or deployed. Maven 3 would leave the placeholder in them. -->
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>flatten-maven-plugin</artifactId>
        <version>1.10.2</version>
        <executions>
          <execution>
            <id>resolve-version</id>
            <phase>verify</phase>
            <goals>
              <goal>flatten</goal>
            </goals>
            <configuration>
              <flattenMode>resolveCiFriendliesOnly</flattenMode>
              <updatePomFile>true</updatePomFile>
              <outputDirectory>${project.build.directory}</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>

  <profiles>
    <profile>
      <!-- Maven downloads test dependencies even if it compiles no test. So each module has them in this profile, which the
           launcher turns off. -->
      <id>test-dependencies</id>
      <activation>
        <property>
          <name>maven.test.skip</name>
          <value>!true</value>
        </property>
      </activation>
      <dependencies>
        <!-- Kafka's classes log. Without a place for that, every test run begins with complaints. -->
        <dependency>
          <groupId>org.slf4j</groupId>
          <artifactId>slf4j-nop</artifactId>
          <version>${slf4j.version}</version>
          <scope>test</scope>
        </dependency>
        <dependency>
          <groupId>org.junit.jupiter</groupId>
          <artifactId>junit-jupiter</artifactId>
          <scope>test</scope>
        </dependency>
      </dependencies>
    </profile>
    <profile>
      <!-- Checkstyle, and the tests and cases that the quick tier leaves out: mvn -B -Pslow verify -->
      <id>slow</id>
      <properties>
        <tier>slow</tier>
        <tier.tags>slow | sampled</tier.tags>
        <tier.compilers>-XX:FreqInlineSize=50 -XX:InlineSmallCode=600</tier.compilers>
      </properties>
      <build>
        <plugins>
          <!-- Checkstyle, once for the whole tree with its tests and samples. Its Ant task can take exempt files from a list. -->
          <plugin>
            <artifactId>maven-antrun-plugin</artifactId>
            <inherited>false</inherited>
            <dependencies>
              <dependency>
                <groupId>com.puppycrawl.tools</groupId>
                <artifactId>checkstyle</artifactId>
                <version>${checkstyle.version}</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>checkstyle</id>
                <phase>verify</phase>
                <goals>
                  <goal>run</goal>
                </goals>
                <configuration>
                  <target>
                    <taskdef name="checkstyle" classname="com.puppycrawl.tools.checkstyle.ant.CheckstyleAntTask" />
                    <!-- Two halves, so that both cores work. -->
                    <parallel>
                      <checkstyle config="${project.basedir}/.ci/checkstyle.xml" maxWarnings="0">
                        <fileset dir="${project.basedir}" includes="audit/src/main/**/*.java,reader/**/*.java" excludes="**/target/**"
                                 excludesfile="${project.basedir}/.ci/checkstyle-exempt.txt" />
                      </checkstyle>
                      <checkstyle config="${project.basedir}/.ci/checkstyle.xml" maxWarnings="0">
                        <fileset dir="${project.basedir}" includes="**/*.java" excludes="**/target/**,audit/src/main/**,reader/**"
                                 excludesfile="${project.basedir}/.ci/checkstyle-exempt.txt" />
                      </checkstyle>
                    </parallel>
                    <checkstyle config="${project.basedir}/.ci/complexity.xml" maxWarnings="0">
                      <fileset dir="${project.basedir}" includes="**/*.java" excludes="**/target/**">
                        <excludesfile name="${project.basedir}/.ci/checkstyle-exempt.txt" />
                        <excludesfile name="${project.basedir}/.ci/complexity-exempt.txt" />
                      </fileset>
                    </checkstyle>
                  </target>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <!-- Tests that are named run with all their cases, from both tiers: mvn -B verify -Dtest='**/recover/*Test' -->
      <id>named-tests</id>
      <activation>
        <property>
          <name>test</name>
        </property>
      </activation>
      <properties>
        <tier>all</tier>
        <tier.tags>any() | none()</tier.tags>
        <surefire.failIfNoSpecifiedTests>false</surefire.failIfNoSpecifiedTests>
      </properties>
    </profile>
    <profile>
      <!-- The library as a Maven repository wants it: mvn -Ppublish deploy -pl reader,replay,audit -am -->
      <id>publish</id>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-source-plugin</artifactId>
            <version>3.5.0</version>
            <executions>
              <execution>
                <id>sources</id>
                <goals>
                  <goal>jar-no-fork</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
          <plugin>
            <artifactId>maven-javadoc-plugin</artifactId>
            <version>3.12.0</version>
            <configuration>
              <doclint>all,-missing</doclint>
              <failOnWarnings>true</failOnWarnings>
              <quiet>true</quiet>
              <notimestamp>true</notimestamp>
            </configuration>
            <executions>
              <execution>
                <id>javadoc</id>
                <goals>
                  <goal>jar</goal>
                </goals>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>
</project>
