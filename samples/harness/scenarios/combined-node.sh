# One process that is broker and controller, in light use for a quarter of an hour. The benchmark repeats its log.
controllers=(1)
configure 1 broker,controller
cat >>"$work/node1.properties" <<END
listeners=CONTROLLER://127.0.0.1:$(port 1),PLAINTEXT://127.0.0.1:$(port 11)
END
format 1 --standalone
start 1
status
for name in orders payments clicks audit scratch; do
    again topic "$name"
    java_tool org.apache.kafka.tools.ConfigCommand --bootstrap-server "127.0.0.1:$(port 11)" --alter --topic "$name" \
        --add-config retention.ms=86400000 >>"$work/tools.log" 2>&1
    sleep 180
done
java_tool org.apache.kafka.tools.TopicCommand --bootstrap-server "127.0.0.1:$(port 11)" --delete --topic scratch >>"$work/tools.log" 2>&1
status
stop 1
collect 1
