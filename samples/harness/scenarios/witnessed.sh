# Not a sample but a check: a healthy cluster has to pass `check` without a statement, in each of the three ways of collecting it.
# All nodes are restarted one at a time, before and after the leader is replaced by a new controller. Before Kafka 3.9, the
# quorum is static instead: no controller is replaced, and the nodes write no text log.
tool=${KRAFT_AUDIT:-$here/../../kraft-audit}
classes=$(with_logging "$kafka")
dynamic=yes
[[ $kafka != 3.[0-8].* ]] || dynamic=
mkdir -p "$out"/{archives,script,evidence}

# logging: Kafka's default files and layout, in the folder that kafka.logs.dir names
if [[ $kafka == 3.* ]]; then
    logging=-Dlog4j.configuration=file:$work/logging.properties
    {
        printf 'log4j.%s\n' 'rootLogger=INFO, server' 'logger.org.apache.kafka.controller=INFO, controller' \
            additivity.org.apache.kafka.controller=false
        for file in server controller; do
            printf "log4j.appender.$file%s\n" =org.apache.log4j.FileAppender ".File=\${kafka.logs.dir}/$file.log" \
                .layout=org.apache.log4j.PatternLayout '.layout.ConversionPattern=[%d] %p %m (%c)%n'
        done
    } >"$work/logging.properties"
else
    logging=-Dlog4j2.configurationFile=$work/logging.properties
    {
        printf '%s\n' rootLogger.level=INFO rootLogger.appenderRef.file.ref=server
        printf 'logger.controller.%s\n' name=org.apache.kafka.controller level=INFO additivity=false appenderRef.file.ref=controller
        for file in server controller; do
            printf "appender.$file.%s\n" type=File "name=$file" "fileName=\${sys:kafka.logs.dir}/$file.log" \
                layout.type=PatternLayout 'layout.pattern=[%d] %p %m (%c)%n'
        done
    } >"$work/logging.properties"
fi

logs_of() {
    printf '%s' "$work/text/of/$1"
}

starts_of() {
    cat "$(logs_of "$1")/server.log" 2>/dev/null | grep -c 'Kafka Server started' || true
}

declare -A starts=()
start() {
    local named=-Dkafka.logs.dir=$(logs_of "$1")
    starts[$1]=$(starts_of "$1")
    # Settings in a file are not on the command line, where collect would find the folder.
    echo "$named" >"$work/node$1.options"
    [ -n "$dynamic" ] || named=@$work/node$1.options
    java -Xmx256m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "$named" "$logging" -cp "$classes" kafka.Kafka \
        "$work/node$1.properties" >>"$work/node$1.out" 2>&1 </dev/null &
    process[$1]=$!
}

await_start() {
    while [ "$(starts_of "$1")" = "${starts[$1]}" ]; do
        kill -0 "${process[$1]}"
        sleep 0.5
    done
}

follow() {
    "$tool" collect --into "$out/evidence/$1" --keep-free 1M --follow "$work/node$1" >>"$work/collector$1.out" 2>&1 &
    process[collector$1]=$!
}

roll() {
    local node
    for node in "${controllers[@]}" 11; do
        stop "$node"
        start "$node"
        await_start "$node"
        sleep 3
    done
    note "all nodes restarted"
}

# archive NODE: with the program, and with its script
archive() {
    "$tool" collect "$work/node$1" >"$out/archives/node$1.tar"
    "$tool" collect | sh -s -- "$work/node$1" >"$out/script/node$1.tar"
}

for node in 1 2 3; do configure $node controller; done
configure 11 broker
if [ -n "$dynamic" ]; then
    list=
    for node in 1 2 3; do list=$list,$node@127.0.0.1:$(port $node):$(random_id); done
    for node in 1 2 3; do format $node --initial-controllers "${list#,}"; done
    format 11 --no-initial-controllers
else
    for node in 1 2 3 11; do
        sed -i "s/^controller.quorum.bootstrap.servers=.*/controller.quorum.voters=$(for id in 1 2 3; do
            echo "$id@127.0.0.1:$(port $id)"; done | paste -sd,)/" "$work/node$node.properties"
        format $node
    done
fi
for node in 1 2 3 11; do start $node; done
for node in 1 2 3 11; do await_start $node; done
for node in 1 2 3; do follow $node; done
roll

if [ -n "$dynamic" ]; then
    status
    retired=$leader
    topic orders
    configure 4 controller
    format 4 --no-initial-controllers
    start 4
    await_start 4
    follow 4
    add_voter 4
    remove_voter "$retired"
    mapfile -t controllers < <(seq 4 | grep -vx "$retired")
    status
    stop "$retired"
    stop "collector$retired"
    "$tool" collect --into "$out/evidence/$retired" --seal
    # No process names its folder any more. On a machine of its own, that would be one of the usual places.
    LOG_DIR=$(logs_of "$retired") archive "$retired"
    for node in "${controllers[@]}" 11; do
        sed -i "s/^controller.quorum.bootstrap.servers=.*/controller.quorum.bootstrap.servers=$(bootstrap)/" "$work/node$node.properties"
    done
    roll
    status
fi

for node in "${controllers[@]}" 11; do archive "$node"; done
for node in "${controllers[@]}"; do stop "collector$node"; done
failed=0
for way in archives script evidence; do
    "$tool" check "$out/$way" >"$out/$way.txt" || failed=1
    note "$way: $(head -1 "$out/$way.txt")"
done
exit $failed
