# What the scripts beside this one have in common; they read it with `source`.
here=$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)
root=$(cd "$here/../.." && pwd)

# jars VERSION: the folder with the jars of a release, which Maven fetches once; outside of samples/, where the tests look at every file
jars() {
    local folder=$root/target/kafka-$1
    [ -d "$folder" ] || mvn -B -q -f "$here/pom.xml" dependency:copy-dependencies -Dkafka.version="$1" -DoutputDirectory="$folder" >&2
    printf '%s' "$folder"
}

# with_logging VERSION: the class path of a release, with Kafka's own logging library instead of the simple one
with_logging() {
    local artifact folder=$root/target/logging-$1
    local artifacts=(org.apache.logging.log4j:log4j-{slf4j-impl,layout-template-json}:2.25.2)
    # Kafka 4.0.0 does not bring Log4j itself along.
    [[ $1 != 4.0.0 ]] || artifacts+=(org.apache.logging.log4j:log4j-{api,core}:2.25.2)
    [[ $1 != 3.* ]] || artifacts=(org.slf4j:slf4j-reload4j:1.7.36 ch.qos.reload4j:reload4j:1.2.25)
    [ -d "$folder" ] || for artifact in "${artifacts[@]}"; do
        mvn -B -q -f "$here/pom.xml" dependency:copy -Dartifact="$artifact" -DoutputDirectory="$folder" >&2
    done
    find "$folder/" "$(jars "$1")/" -name '*.jar' ! -name 'slf4j-simple*' | paste -sd:
}

# releases FOLDER VERSION...: makes a folder with the jars of each release under its version
releases() {
    local folder=$1 version
    rm -rf "$folder"
    mkdir -p "$folder"
    for version in "${@:2}"; do
        jars "$version" >/dev/null
        ln -s "$root/target/kafka-$version" "$folder/$version"
    done
}

# tests: the class path of the tests, which the build knows, unless CLASSES names one
tests() {
    if [ -n "${CLASSES-}" ]; then printf %s "$CLASSES"; return; fi
    mvn -B -q -f "$root/pom.xml" -pl audit -am test-compile dependency:build-classpath -Dmdep.outputFile=target/test-classpath.txt >&2 || return
    printf '%s:%s:%s' "$root/audit/target/test-classes" "$root/audit/target/classes" "$(cat "$root/audit/target/test-classpath.txt")"
}

# One release of each line whose settings and features are known
known_releases=(3.3.2 3.4.1 3.5.2 3.6.2 3.7.2 3.8.1 3.9.1 4.0.0 4.1.1 4.2.0 4.3.1 4.4.0)
