package kraftaudit.audit.recover;

import java.util.List;
import kraftaudit.audit.quote.Quote;
import kraftaudit.audit.recover.RecoveryPlan.NewVoter;

/**
 * Every command of a plan. None deletes or overwrites a file. What a step replaces goes to {@code $keep/before}, and empty files
 * in {@code $keep} record how far the node got: {@code moved} (the old log is safe), {@code identity} (meta.properties is
 * ours), {@code done} and {@code strays}.
 */
final class Commands {
    static final String VARIABLES = """
        KAFKA=/opt/kafka
        CONFIG=/etc/kafka/server.properties
        DATA=/var/lib/kafka/data
        RECOVERED=/tmp/recovered
        OLD=/var/lib/kafka-before-recovery
        BROKER=localhost:9092
        CLIENT=""";
    private static final String CLIENT = " ${CLIENT:+--command-config=\"$CLIENT\"}";
    private static final String QUORUM = "\"${KAFKA:?}/bin/kafka-metadata-quorum.sh\"";
    private static final String BROKER = " --bootstrap-server \"${BROKER:?}\"";
    private static final String ONCE = """
        [ ! -e "$keep" ] || no "this was done or begun before, see $keep\"""";
    private static final String BEGIN = """
        owner=$(ls -ndL "$meta" | awk '{ print $3 }')
        mkdir -p "$OLD"; mkdir -m 700 "$keep" "$keep/before"; chown "$owner" "$keep"; (cd "$DATA"; pwd) >>"$keep/from\"""";
    private static final String NEW_DIRECTORY = "mkdir -p \"$DATA\"; meta=$DATA";
    private static final String MOVE = "mv \"$DATA/__cluster_metadata-0\" \"$keep/before/\"";
    /** The level of metadata.version (3.7-IV0) from which tools can ask a controller. */
    private static final int CONTROLLERS_ANSWER = 15;

    private final RecoveryPlan plan;

    Commands(RecoveryPlan plan) {
        this.plan = plan;
    }

    /** A new block, for the caller to say which nodes it is for. */
    Block block() {
        return new Block(plan);
    }

    // ---- processes ----

    /** Kafka's own script stops every Kafka of the host; before 3.7 it does so even with {@code --node-id}. */
    String stop(Block block) {
        return block.add("""
            meta=$DATA/meta.properties; [ ! -e "$meta" ] || [ "$(value cluster.id "$meta")" = %s ] || no 'another cluster'""",
            block.clusterId()).add(Block.PIDS).add("""
            [ "$(pids | wc -l)" -le 1 ] || no "several processes were started with $CONFIG"
            for pid in $(pids); do echo "stopping process $pid"; kill "$pid"; done
            while [ -n "$(pids)" ]; do sleep 1; done""").add(Block.UNLOCKED).text();
    }

    /** Starts a node that has the new log, or has followed the new leader. */
    String startOnNewLog(Block block) {
        return start(block.add(Block.EPOCH)
            .add("[ \"$epoch\" -ge %s ] || no 'this is still the old metadata log'", plan.addition().epoch()));
    }

    /** Starts a node whose old log was set aside, or that was formatted. */
    String startWithoutOldLog(Block block) {
        if (plan.dynamic() && !plan.circumstances().migrating()) {
            // Former voters with empty logs would elect each other.
            block.add("[ -z \"$(value controller.quorum.voters \"$CONFIG\")\" ] || no 'controller.quorum.voters is still set'");
        }
        return start(block.keep().add("[ -e \"$keep/done\" ] || no 'the old metadata log was not set aside'"));
    }

    /** A broker that starts without its folders creates empty ones, and other replicas may truncate to match them. */
    Block afterStrays(Block block) {
        return !plan.circumstances().strays() ? block : block.keep().add("""
            [ "$(value process.roles "$CONFIG")" = controller ] || [ -e "$keep/strays" ] || no 'rename stray folders first'""");
    }

    /** Starts a node after going back. One that still knows the new quorum would win the next election. */
    String startOnOldLog() {
        return start(block().keep().add(Block.EPOCH)
            .add("[ ! -e \"$keep\" ] && [ \"$epoch\" -lt %s ] || no 'the old metadata log is not back'",
                plan.addition().epoch()));
    }

    private String start(Block block) {
        if (plan.circumstances().migrating()) {
            block.add("""
                [ "$(value process.roles "$CONFIG")" = broker ] ||
                  [ "$(value zookeeper.metadata.migration.enable "$CONFIG")" = true ] || no 'this would end the migration'""");
        }
        return block.ownDirectory().stopped().add("\"$KAFKA/bin/kafka-server-start.sh\" -daemon \"$CONFIG\"").text();
    }

    // ---- files ----

    /** Gives a voter the new log. */
    String place(NewVoter voter) {
        int id = voter.voter().id();
        Block block = block().onlyOn(List.of(id)).keep().add(ONCE).oldIsOutside().stopped();
        block.add("""
            new=$RECOVERED/%s; [ "$(value cluster.id "$new/meta.properties")" = %s ] &&
              grep -qF %s "$new/__cluster_metadata-0/quorum-state" &&
              [ "$(cat "$new"/__cluster_metadata-0/0* | wc -c)" -eq %s ] || no "$new is incomplete, or from another plan\"""",
            RecoveredFolders.folderName(id), block.clusterId(), "\"leaderEpoch\":" + plan.addition().epoch() + ",",
            RecoveredFolders.length(plan));
        // A dynamic quorum knows a voter by its directory id, which older releases did not write.
        boolean newIdentity = voter.fresh() || plan.dynamic() && voter.identity().isEmpty();
        if (voter.fresh()) {
            block.emptyDirectory().add(NEW_DIRECTORY).add(BEGIN);
        } else {
            unchanged(block.ownDirectory(), voter).add(BEGIN)
                .add(moveIfThere() + (newIdentity ? "; mv \"$meta\" \"$keep/before/\"" : ""));
        }
        block.add("touch \"$keep/moved\"" + (newIdentity ? " \"$keep/identity\"" : "")).add("""
            umask 077; mkdir "$DATA/unfinished"; cp "$new"/__cluster_metadata-0/* "$DATA/unfinished/"
            chown -R "$owner" "$DATA/unfinished"; mv "$DATA/unfinished" "$DATA/__cluster_metadata-0\"""");
        if (newIdentity) {
            block.add("cp \"$new/meta.properties\" \"$DATA/\"; chown \"$owner\" \"$DATA/meta.properties\"");
        }
        return block.add("echo done").text();
    }

    private static String moveIfThere() {
        return "[ ! -e \"$DATA/__cluster_metadata-0\" ] || " + MOVE;
    }

    private Block unchanged(Block block, NewVoter voter) {
        if (voter.identity().isPresent()) {
            block.add("grep -qF %s \"$meta\" || no 'this is not the disk that was copied'",
                "directory.id=" + voter.voter().directoryId());
        }
        // Nothing of an abandoned history is used, however far it has gone on.
        return plan.circumstances().abandoned().contains(voter.voter().id()) ? block : block.add("""
            [ "$(cat "$DATA"/__cluster_metadata-0/*.log | wc -c)" -eq %s ] || no 'the log has changed since it was copied'""",
            voter.logLength());
    }

    /** Sets the metadata log of a node aside, so that it fetches the new one. */
    String setAside(Block block) {
        // Without a log, $DATA may be the wrong one of several log directories. The settings say which one Kafka uses.
        return block.ownDirectory().keep().add(ONCE).oldIsOutside().stopped().add("""
            d=$(value metadata.log.dir "$CONFIG"); [ -n "$d" ] || d=$(value 'log.dirs?' "$CONFIG")
            [ -d "$DATA/__cluster_metadata-0" ] || [ "${d%%,*}" -ef "$DATA" ] || no "the metadata log is not in $DATA\"""")
            .add(BEGIN).add(moveIfThere()).add("touch \"$keep/moved\" \"$keep/done\"; echo done").text();
    }

    /** Formats an empty directory for a further controller. */
    String format(Block block) {
        return block.keep().add(ONCE).oldIsOutside().stopped().emptyDirectory().add("""
            "$KAFKA/bin/kafka-storage.sh" format --cluster-id=%s --no-initial-controllers --ignore-formatted \\
              --config "$CONFIG\"""", plan.clusterId()).ownDirectory().add(BEGIN)
            .add("touch \"$keep/moved\" \"$keep/identity\" \"$keep/done\"; echo done").text();
    }

    /**
     * Gives stray folders their names back. Their indexes go first: a stray folder's time index ends in zeros, for which the
     * first retention check would delete the segment. Kafka sets a folder that it does not want aside again.
     *
     * @param forward whether the topics of the new quorum decide between folders of one name; otherwise one in use stays
     */
    String renameStrays(Block block, boolean forward) {
        block.ownDirectory().keep().oldIsOutside().stopped().add(forward ? """
            [ -e "$keep/moved" ] && [ -r "$RECOVERED/topic-ids" ] || no 'this needs the block before, and topic-ids'
            wanted() { grep -qxF -e "$(value topic_id "$1/partition.metadata")" "$RECOVERED/topic-ids"; }""" : """
            [ ! -e "$keep" ] || no 'put the old metadata log back first'
            wanted() { [ -e "$1/partition.metadata" ]; }""").add("""
            IFS=,; set -- $(tr -d '\\r' <"$CONFIG" | sed -En 's/ *, */,/g; s/ *$//; s/^ *log.dirs? *[=:] *//p' | tail -n 1)
            [ $# -gt 0 ] || no "$CONFIG has no log.dirs"
            for d; do [ "$(value cluster.id "$d/meta.properties")" = %s ] || no "$d is not of this cluster"; done""",
            block.clusterId()).add("""
            find -H "$@" -maxdepth 1 -type d -name '*-stray' | sort | while IFS= read -r stray; do
              wanted "$stray" || continue
              name=${stray##*/}; name=${name%.*}; live=$(find -H "$@" -mindepth 1 -maxdepth 1 -name "$name")
              if [ -n "$live" ] && wanted "$live"; then echo "LEFT ASIDE: $stray, as there is $live"; continue; fi
              rivals=$(find -H "$@" -maxdepth 1 -name "$name.*-stray" |
                while IFS= read -r d; do if wanted "$d"; then echo "$d"; fi; done)
              [ "$rivals" = "$stray" ] || no "move all but the right one of these out of the log directories: $rivals"
              if [ -n "$live" ] && grep -qs "^${name%-*} ${name##*-} [1-9]" "${stray%/*}/log-start-offset-checkpoint"; then
                no "Kafka would cut $stray at the log start of $live: set that to 0 in log-start-offset-checkpoint"; fi
              [ -z "$live" ] || mv "$live" "$live.$(od -An -N16 -tx1 /dev/urandom | tr -d ' \\n')-stray"
              mkdir -p "$OLD"; indexes=$(mktemp -d "$keep-indexes.XXXXXX")
              find "$stray" -name '*.index' -o -name '*.timeindex' | while IFS= read -r f; do mv "$f" "$indexes/"; done
              mv "$stray" "${stray%.*}"; echo "renamed $name"
            done""");
        return block.add((forward ? "touch \"$keep/strays\"; " : "") + "echo done").text();
    }

    /** Undoes {@link #place}, {@link #setAside} or {@link #format}, whatever roles the node has. */
    String putBack() {
        Block block = block().keep().add("[ -e \"$keep/moved\" ] || no \"there is nothing to put back on node $id\"").stopped();
        // $keep goes last, so that a node cannot be started halfway.
        return block.add("[ \"$(cat \"$keep/from\")\" -ef \"$DATA\" ] || no \"$keep did not come from $DATA\"").add("""
            after=$(mktemp -d "$keep-undone.XXXXXX"); mv "$keep/moved" "$keep/going-back"
            set -- __cluster_metadata-0 unfinished; [ ! -e "$keep/identity" ] || set -- "$@" meta.properties
            for f; do
              [ ! -e "$DATA/$f" ] || mv "$DATA/$f" "$after/"
              [ ! -e "$keep/before/$f" ] || mv "$keep/before/$f" "$DATA/"
            done; mv "$keep" "$after/kept"; echo done""").text();
    }

    /** For a broker that met the new quorum while it kept running, so that its old log knows the new epoch too. */
    String leaveNewQuorum(Block block) {
        return block.ownDirectory().keep().oldIsOutside().stopped().add(Block.EPOCH).add("""
            [ ! -e "$keep" ] || no 'put the old metadata log back first'
            [ "$epoch" -ge %s ] || { echo 'not needed'; exit 0; }
            mkdir -p "$OLD"; after=$(mktemp -d "$keep-undone.XXXXXX"); mv "$DATA/__cluster_metadata-0" "$after/"; echo done""",
            plan.addition().epoch()).text();
    }

    // ---- Kafka's tools ----

    /** Whether tools can ask the controllers, and not only the brokers. */
    boolean controllersAnswer() {
        return plan.metadataVersion().orElse(0) >= CONTROLLERS_ANSWER && !plan.voters().get(0).voter().endpoints().isEmpty();
    }

    private String bootstrap() {
        return controllersAnswer() ? " --bootstrap-controller=" + Quote.shell(address(plan.voters().get(0))) : BROKER;
    }

    String showLeader() {
        return controllersAnswer() ? QUORUM + CLIENT + bootstrap() + " describe --status"
            : "grep '\"leaderId\":[0-9]' \"${DATA:?}/__cluster_metadata-0/quorum-state\"";
    }

    String showReplication() {
        return QUORUM + CLIENT + bootstrap() + " describe --replication\n\"${KAFKA:?}/bin/kafka-topics.sh\"" + CLIENT + BROKER
            + " --describe --under-replicated-partitions";
    }

    /** The tool reads both the node's identity and its own client settings from one file. */
    String addController(Block block) {
        return block.ownDirectory().keep().add("""
            both=$(mktemp "$keep/add-controller.XXXXXX"); { cat "$CONFIG"; echo; cat "${CLIENT:-/dev/null}"; } >>"$both\"""")
            .add(QUORUM + " --command-config \"$both\"" + bootstrap() + " add-controller").text();
    }

    /** Host and port of a voter's first listener, unquoted. */
    static String address(NewVoter voter) {
        return voter.voter().endpoints().stream().findFirst()
            .map(endpoint -> endpoint.toString().substring((endpoint.name() + "://").length())).orElse("HOST:PORT");
    }
}
