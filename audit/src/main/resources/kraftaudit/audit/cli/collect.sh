# Copies what an audit needs from one Kafka node and writes it as a tar to standard output:
#
#     umask 077; kraft-audit collect | ssh NODE sh -s -- LOG_DIRECTORY... >NODE.tar
#
# LOG_DIRECTORY is each of log.dirs and metadata.log.dir in the settings of the node, or a folder that holds them. Of partition
# folders it takes a listing, two small files and the timestamps of segments, and no message. It also notes free space, owners
# and modes. Name the node's server.properties too, unless it lies in or beside a log directory: only harmless keys are taken
# from it, and their values only if they fit the key.
# It looks for the node's text logs, and keeps only their lines about the quorum, starts and stops. "--logs FOLDER", before the
# log directories, takes server.log and its relatives whole instead, but never the request log, which can hold credentials.
# If the audit does not know this release of Kafka, it also takes the two jars that define its records. It runs nothing of them.
# Writes nothing on the node, and needs only sh with coreutils and awk, or BusyBox: many images have no tar.
# Ends with 1 if anything could not be copied. The archive then holds the rest, and says what it lacks.

is_log_directory() {
    [ -f "$1/meta.properties" ] || [ -d "$1/__cluster_metadata-0" ] || served_broker "$1"
}

served_broker() {
    [ -f "$1/replication-offset-checkpoint" ] || [ -f "$1/recovery-point-offset-checkpoint" ]
}

# is_empty FOLDER: a new volume has lost+found, and a start that failed can leave .lock
is_empty() {
    [ -d "$1" ] && ! is_closed "$1" || return 1
    for entry in "$1"/*; do
        [ ! -e "$entry" ] || [ "${entry##*/}" = lost+found ] || return 1
    done
}

# is_unformatted FOLDER: one without any entry does not count, because an image has those where Kafka's volumes are mounted
is_unformatted() {
    [ -d "$1" ] && ! is_closed "$1" && [ ! -e "$1/meta.properties" ] && [ ! -L "$1/meta.properties" ] && [ -n "$(ls -A "$1")" ]
}

# is_missing PATH: test cannot tell that from a closed folder above it
is_missing() {
    case $(ls -dL "$1" 2>&1 >/dev/null) in *'No such file or directory') ;; *) return 1 ;; esac
}

is_closed() {
    [ -d "$1" ] && { [ ! -r "$1" ] || [ ! -x "$1" ]; }
}

now() {
    date -u +%Y-%m-%dT%H:%M:%SZ
}

# plain TEXT: on one line, and fit to be a name in the archive
plain() {
    case $1 in *[!\ -~]* | *\\*) printf '%s' "$1" | tr '\001-\037\177\\' '?' ;; *) printf '%s' "$1" ;; esac
}

# note LINE: one more line for the notes of the current log directory
note() {
    notes="$notes$1
"
}

# failed NAME: says it here, and to whoever reads the archive
failed() {
    printf 'kraft-audit collect: could not copy %s\n' "$(plain "$1")" >&2
    note " failed $(plain "$1")"
    result=1
}

# length FILE
length() {
    ls -lnLd "$1" 2>/dev/null | { read -r mode links user group bytes rest && echo "$bytes"; }
}

# may_have_open PROCESS FILE: files on two volumes can have the same inode, and the device in /proc/locks is not always the one
# that stat shows. The open files of another user's process cannot be seen, and then the inode has to do.
may_have_open() {
    seen=
    for open in /proc/"$1"/fd/*; do
        [ ! "$open" -ef "$2" ] || return 0
        [ ! -e "$open" ] || seen=yes
    done
    [ -z "$seen" ]
}

# lock LOG_DIRECTORY: a running Kafka holds a lock on the file .lock, and removes the file when it stops in order. Linux lists
# the locks of the processes that can be seen from here, which are all of them only outside of containers.
lock() {
    [ -f "$1/.lock" ] || { echo free; return; }
    [ -r /proc/locks ] || { echo unknown; return; }
    set -- "$1/.lock" $(cd "$1" && ls -i .lock)
    while read -r number kind mode access process file range; do
        case $file in *:"$2") may_have_open "$process" "$1" && { echo "held by process $process"; return; } ;; esac
    done </proc/locks
    case $(ls -l /proc/self/ns/pid) in *'pid:[4026531836]') echo free ;; *) echo unknown ;; esac
}

# state LOG_DIRECTORY: what may change while the files are read
state() {
    echo " at $(now)"
    echo " lock $(lock "$1")"
    for file in "$1"/__cluster_metadata-0/*; do
        [ -f "$file" ] && size=$(length "$file") && printf ' file %s %s\n' "$size" "$(plain "${file##*/}")"
    done
}

# space LOG_DIRECTORY: size, used and available KiB of its file system, and all and free inodes
space() {
    command -v df >/dev/null || return 0
    df -Pk "$1" 2>/dev/null | { read -r head && read -r device all used free share mount &&
        printf ' space %s %s %s %s\n' "$all" "$used" "$free" "$(plain "$mount")"; }
    df -Pi "$1" 2>/dev/null | { read -r head && read -r device all used free rest && echo " inodes $all $free"; }
}

# up_since: when the first process of this machine or container began, in seconds since 1970. Linux counts 100 ticks a second.
up_since() {
    [ -r /proc/stat ] && [ -r /proc/1/stat ] && read -r first </proc/1/stat || return 0
    set -- ${first##*\) }
    [ $# -ge 20 ] || return 0
    while read -r key seconds rest; do
        [ "$key" != btime ] || echo " up-since $((seconds + ${20} / 100))"
    done </proc/stat
}

# account LOG_DIRECTORY: the user and groups of the process that holds the lock
account() {
    set -- $(lock "$1")
    [ "$1" = held ] && [ -r "/proc/$4/status" ] || return 0
    printf ' user'
    while read -r key first others; do
        case $key in Uid: | Gid:) printf ' %s' "$first" ;; Groups:) printf ' %s' $first $others ;; esac
    done <"/proc/$4/status"
    echo
}

# files FOLDER PREFIX: the segments by name, all other files only as sums, and one of Kafka's files for each owner and mode.
# The indexes of the last segment are not in the sums, because they are sparse while Kafka runs.
files() {
    ls -lnLa "$1" 2>/dev/null | {
        indexes=0 latest=0 deleted=0 cleaned=0 other=0 base= seen= older= newest=
        while read -r mode links user group bytes rest; do
            name=${rest##* } need=read
            case $mode:$name in d*:.) bytes=0 ;; -*) ;; *:0*.log) echo "${2}unread $name"; continue ;; *) continue ;; esac
            case $bytes in '' | *[!0-9]*) continue ;; esac
            case $name in
                . | .lock) need=write ;;
                0*.log) need=write; echo "${2}file $bytes $name" ;;
                0*.index | 0*.timeindex)
                    need=write
                    [ "${name%.*}" = "$base" ] || indexes=$((indexes + latest)) latest=0 base=${name%.*}
                    latest=$((latest + bytes))
                    case $name in *.timeindex) older=$newest newest="$bytes $name" ;; esac ;;
                0*.deleted) deleted=$((deleted + bytes)) ;;
                0*.cleaned) cleaned=$((cleaned + bytes)) ;;
                *) other=$((other + bytes)) ;;
            esac
            case $name in . | .lock | 0*.* | *-checkpoint | partition.metadata | meta.properties | quorum-state) ;; *) continue ;; esac
            case $seen in *" $need$mode$user:$group "*) continue ;; esac
            seen="$seen $need$mode$user:$group "
            printf '%sowner %s %s %s %s\n' "$2" "$mode" "$user" "$group" "$name"
        done
        for index in "$older" "$newest"; do [ -z "$index" ] || echo "${2}file $index"; done
        echo "${2}sums $indexes $deleted $cleaned $other"
    }
}

# surroundings LOG_DIRECTORY: what decides whether Kafka can use it. A broker's folders have a listing of their own.
surroundings() {
    space "$1"
    account "$1"
    up_since
    files "$1" ' top '
    [ ! -d "$1/__cluster_metadata-0" ] || files "$1/__cluster_metadata-0" ' log '
    served_broker "$1" || for folder in "$1"/* "$1"/.[!.]*; do
        [ ! -d "$folder" ] || printf ' folder %s\n' "$(plain "${folder##*/}")"
    done
    printf '%s' "$empty"
    # These may lie outside the folders that were named.
    file=$(settings_file) && [ -r "$file" ] || return 0
    # Without -r, read removes the backslashes of escapes, as Kafka does.
    harmless <"$file" | while read line; do
        case $line in log.dir[=:\ ]* | log.dirs[=:\ ]* | metadata.log.dir[=:\ ]*) printf '%s\n' "${line#*[=:]}" ;; esac
    done | tr , '\n' | while read -r folder; do
        case $folder in /*) ;; *) continue ;; esac
        ! is_empty "$folder" || printf ' empty %s\n' "$(plain "${folder%/}")"
        ! is_unformatted "$folder" || printf ' unformatted %s\n' "$(plain "${folder%/}")"
        ! is_missing "$folder" || printf ' missing %s\n' "$(plain "${folder%/}")"
    done
}

# ---- the tar format ----

cannot_write() {
    echo "kraft-audit collect: could not write the archive" >&2
    exit 1
}

zeros() {
    [ "$1" = 0 ] || head -c "$1" /dev/zero || cannot_write
}

# pad LENGTH: fills the last block
pad() {
    zeros $(((512 - $1 % 512) % 512))
}

# block NAME LENGTH TIME TYPE: a header, for a name of at most 100 bytes. Only the owner may read what is unpacked.
block() {
    # the sum of all bytes of the header, with spaces in place of the sum
    sum=256
    for byte in $(printf '%s000060000000000000000%011o%011o%sustar00' "$@" | od -An -v -tu1); do sum=$((sum + byte)); done
    printf '%s' "$1"
    zeros $((100 - $(printf '%s' "$1" | wc -c)))
    printf '%s\000%s\000%s\000%011o\000%011o\000%06o\000 %s' 0000600 0000000 0000000 "$2" "$3" "$sum" "$4"
    zeros 100
    printf 'ustar\000%s' 00
    zeros 247
}

# header NAME LENGTH TIME [TYPE]: a long name is an entry of its own, as in GNU tar
header() {
    long=$(($(printf '%s' "$1" | wc -c) + 1))
    if [ "$long" -gt 100 ]; then
        block ././@LongLink "$long" 0 L
        printf '%s\000' "$1"
        pad "$long"
        set -- long-name "$2" "$3" "${4-0}"
    fi
    block "$1" "$2" "$3" "${4-0}"
}

# content FILE: the file that is open as 4, so that Kafka may rename or replace it meanwhile. The entry always gets the length
# that its header says, or all later entries would be lost too.
content() {
    size=$(length /dev/fd/4 || length "$1") && [ "$size" -lt 8589934592 ] || return 1
    header "$(plain "${1#/}")" "$size" "$(date -r "$1" +%s 2>/dev/null || echo 0)"
    [ "$size" != 0 ] || return 0
    short=$({ { head -c "$size" <&4 || echo yes >&5; cat /dev/zero 2>/dev/null; } | head -c "$size" >&3; } 5>&1) || cannot_write
    pad "$size"
    [ -z "$short" ] && [ "$(length /dev/fd/4 || length "$1")" -ge "$size" ]
}

# ---- one log directory ----

# copy FILE...
copy() {
    for file; do
        if [ -f "$file" ] && content "$file" 4<"$file"; then
            note "$(plain "${file#"$directory"}") read $(now)"
        elif [ -f "$file" ] || [ -L "$file" ]; then
            failed "$file"
        else
            # a segment or checkpoint that was there a moment ago
            case ${file##*/} in [0-9]*.log | [0-9]*.checkpoint) failed "$file" ;; esac
        fi
    done
}

# text NAME TEXT: a file of our own in the current log directory
text() {
    size=$(($(printf '%s' "$2" | wc -c)))
    header "$(plain "${directory#/}/$1")" "$size" "$(date +%s)"
    printf '%s' "$2"
    pad "$size"
}

# small FOLDER NAME: on one line. Damage can put anything into a file, so a line of another form is left out.
small() {
    [ -f "$1/$2" ] || return 0
    [ -r "$1/$2" ] || { echo "unread $2"; return; }
    printf '%s ' "$2"
    lines=
    while IFS= read -r line || [ -n "$line" ]; do
        lines=some
        case $line in 'version: '[0-9] | 'topic_id: '??????????????????????) ;; *[!0-9\ ]*) line=? ;; esac
        printf '%s|' "$line"
    done <"$1/$2"
    # A shell skips zeros, so a file that a crash has filled with them would look empty.
    [ -n "$lines" ] || [ ! -s "$1/$2" ] || printf '?|'
    echo
}

# entries END FILE...: the first (head) or last (tail) entry of time indexes, which is a timestamp and an offset
entries() {
    [ $# -gt 1 ] || return 0
    printf '%s ' "$1"
    end=$1
    shift
    "$end" -q -c 12 "$@" 2>/dev/null | od -An -v -tx1 | tr -d ' \n'
    echo " $*"
}

# timestamps: what retention goes by. The last index of a folder may end in zeros, so its first entry is taken too.
timestamps() {
    command -v tail >/dev/null || return 0
    all= active= count=0
    for each in ./*-*; do
        last=
        case $each in ./__cluster_metadata-0) continue ;; esac
        for index in "$each"/0*.timeindex; do
            case $index in *[!a-zA-Z0-9./_-]*) continue ;; esac
            [ -s "$index" ] && [ -f "$index" ] && [ -r "$index" ] && [ ! -L "$index" ] || continue
            all="$all $index" last=$index count=$((count + 1))
            [ "$count" -ge 200 ] || continue
            entries tail $all
            entries head $active
            all= active= count=0
        done
        active="$active $last"
    done
    entries tail $all
    entries head $active
}

# partitions: lists the folders of the current log directory, with one process for each
partitions() {
    # "kraft-audit collect PATH" fills this listing in itself.
    [ -z "${KRAFT_AUDIT_LISTS-}" ] || return 0
    echo "kraft-audit partitions 1"
    cd "$directory" || return
    for each in ./* ./.[!.]*; do
        [ -d "$each" ] || continue
        case $each in ./__cluster_metadata-0 | ./remote-log-index-cache) continue ;; esac
        printf 'folder '; plain "${each#./}"; echo
        if is_closed "$each"; then echo "unread "; continue; fi
        small "$each" partition.metadata
        small "$each" leader-epoch-checkpoint
        files "$each" ''
    done
    timestamps
    echo end
}

# fits KEY VALUE: whether the whole value has the shape of its key. Ends with 2 for a key that is not harmless.
fits() {
    text=$2
    case $1 in
        @SHAPES@
        *) return 2 ;;
    esac
    rest=$(printf '%s' "$text" | tr -d '\\' | tr 'A-Z\t\f' 'a-z  ')
    while [ -n "$rest" ]; do
        entry=$rest
        [ -z "$separators" ] || entry=${rest%%[$separators]*}
        rest=${rest#"$entry"}
        rest=${rest#?} entry=${entry#"${entry%%[! ]*}"}
        entry=${entry%"${entry##*[! ]}"}
        [ -n "$entry" ] || continue
        for pattern; do
            [ "$(expr "x$entry" : "\(x\)$pattern\$")" != x ] || continue 2
        done
        return 1
    done
}

# setting LINE: for Kafka, a comment or a second setting on the same line is a part of the value. Either can hold a password.
setting() {
    key=${1%%[!a-z0-9.]*}
    value=${1#"$key"}
    value=${value#"${value%%[!$blank]*}"}
    value=${value#[=:]} kept= probe=
    start=${1%"$value"}
    # What a config provider fills in is unknown, and its name is left out.
    while case $value in *'${'*'}'*) ;; *) false ;; esac; do
        before=${value%%'${'*}
        kept=$kept$before'${}' probe=${probe}${before}0 value=${value#*'${'}
        value=${value#*\}}
    done
    kept=$kept$value
    if ! fits "$key" "$probe$value"; then
        case $kept in *'${'* | *'{{'*) kept='${}' ;; *) kept='(not shown)' ;; esac
    fi
    printf '%s\n' "$start$kept"
}

# harmless: the lines of server.properties with harmless keys. An odd number of backslashes at the end continues a line.
harmless() {
    # The number tells a reader which list of keys the file was filtered with.
    echo '# kraft-audit collect: settings 2'
    continued=
    cr=$(printf '\r') blank=$(printf ' \t\f')
    # The empty line at the end completes a last line that ends with a backslash.
    { while IFS= read -r line || [ -n "$line" ]; do printf '%s\n' "${line%"$cr"}"; done; echo; } | tr '\r' '\n' |
    while IFS= read -r line; do
        line=${line#"${line%%[!$blank]*}"}
        if [ -z "$continued" ]; then
            case $line in '' | '#'* | '!'*) continue ;; esac
            whole=
            if fits "${line%%[!a-z0-9.]*}" ''; then keep=yes; else keep=; fi
            case ${line#"${line%%[!a-z0-9.]*}"} in [A-Z_\\-]*) keep= ;; esac
        elif [ -n "$keep" ]; then
            # A backslash that was left at the end of a line must not bring the next setting along.
            case ${line%%[=:$blank]*} in
                *[!a-zA-Z0-9._-]*) ;;
                [a-z]*.*) case ${line#"${line%%[=:$blank]*}"} in '' | :[0-9]*) ;; *) keep= && setting "$whole(next-line)" ;; esac ;;
            esac
        fi
        ends=${line##*[!\\]}
        if [ $((${#ends} % 2)) = 1 ]; then
            continued=yes whole=$whole${line%?}
        else
            continued=
            [ -z "$keep" ] || setting "$whole$line"
        fi
    done
}

# settings_file: that of the current log directory
settings_file() {
    for file in "$settings" "$directory/server.properties" "${directory%/*}/server.properties"; do
        [ ! -f "$file" ] || { printf '%s' "$file"; return; }
    done
    return 1
}

# rest: what the broker role has in the current log directory, and the settings
rest() {
    ! served_broker "$directory" || text kraft-audit-partitions.txt "$(partitions)"
    file=$(settings_file) || return 0
    if [ -r "$file" ]; then
        text server.properties "$(harmless <"$file")"
    elif [ "$file" = "$settings" ]; then
        failed "$file"
    fi
}

# pack LOG_DIRECTORY: the log is read before the quorum-state beside it. In the other order, the log could hold what the node
# acknowledged in a later epoch than quorum-state names.
pack() {
    directory=$1 log=$1/__cluster_metadata-0 notes=
    note "kraft-audit collect 1"
    note "host $(plain "$(uname -n)")"
    note "directory $(plain "$1")"
    note "$unseen$(state "$1")"
    if is_closed "$log" || { [ -L "$log" ] && [ ! -d "$log" ]; }; then failed "$log"; fi
    copy "$log"/*.log*
    for other in "$log"/* "$1"/*checkpoint "$1"/.kafka_cleanshutdown "$1"/.lock; do
        # the index of the segment that is written to has 10 MiB of zeros
        case ${other##*/} in *.log* | *.index | *.timeindex | quorum-state) ;; *) copy "$other" ;; esac
    done
    copy "$log/quorum-state" "$1/meta.properties"
    rest
    note "$(state "$1")"
    note "$(surroundings "$1")"
    text kraft-audit-collect.txt "$notes"
}

# text_logs FOLDER: Kafka's files by name, because the script cannot tell a request log by its content
text_logs() {
    directory=$1 taken=
    for log in "$1"/server.log* "$1"/controller.log* "$1"/sta[tg]e-change.log* "$1"/log-cleaner.log* "$1"/kafka-authorizer.log* \
        "$1"/kafkaServer.out* "$1"/kafkaServer-gc.log*; do
        [ -f "$log" ] || continue
        taken=yes
        [ -r "$log" ] && content "$log" 4<"$log" || failed "$log"
    done
    [ -n "$taken" ] || failed "$1/server.log"
}

# ---- short text logs ----

warn() {
    printf 'kraft-audit collect: %s\n' "$(plain "$*")" >&2
}

# quorum_logs FOLDER SECONDS [COUNT]: the names of the logs that can show the quorum and were written since then, newest first
quorum_logs() {
    ls -t "$1/" 2>/dev/null | while IFS= read -r name; do
        case $name in
            *[!a-zA-Z0-9._-]*) continue ;;
            server.log* | server[-_.][0-9]*.log* | controller.log* | controller[-_.][0-9]*.log* | kafkaServer.out*) ;;
            *) continue ;;
        esac
        [ -f "$1/$name" ] || continue
        [ "$(date -r "$1/$name" +%s)" -ge "$2" ] && echo "$name" && [ $# = 2 ] || break
    done
}

# lines FILE: ends with the line "unread" if it could not be read to its end
lines() {
    case $1 in
        *.gz) gzip -dc <"$1" ;;
        *.zip | *.xz | *.bz2 | *.zst | *.lz4) false ;;
        *) cat <"$1" ;;
    esac 2>/dev/null || printf '\nunread\n'
}

# shortened: the lines of a short log. Where only the time of an entry matters, its message is left out.
# Kafka's coordinators print ids that clients choose, line breaks included, so lines that can be part of one are marked.
shortened() {
    tr -d '\000\r' | awk '
        function hold(line) { held[++count] = line }
        function time(line) {
            match(line, /@ENTRY@/)
            line = substr(line, 1, RLENGTH)
            match(line, /@TIME@$/)
            return "[" substr(line, RSTART) "]"
        }
        function cut(line, level, words, node, logger) {
            node = match(line, /@NODE@/) ? substr(line, RSTART, RLENGTH) : "[Kafka]"
            logger = match(line, /@LOGGER@/) ? substr(line, RSTART) : " (@OWN_LOGGER@)"
            return time(line) " " level " " node " " words "(left out)" logger
        }
        function keep_latest() {
            if (pending) hold(cut(latest, "INFO", ""))
            pending = 0
        }
        function release(doubted, i) {
            for (i = 1; i <= count; i++) {
                if (!begun++) print "@HEADER@"
                if (doubted && held[i] ~ /@ENTRY@/)
                    print time(held[i]) " INFO A client could have written the next entry (@DOUBT_LOGGER@)"
                print held[i]
            }
            count = 0
        }
        function begin(kept, applied, first) {
            entry = $0
            kept = context == "" && /@KEPT@/
            fatal = context == "" && /WARN|ERROR|FATAL/ && /@FATAL_ENTRY@/
            applied = context == "" && index($0, "] Replayed ") && /@APPLIED@/
            if (!kept && !fatal && !/@OF_KAFKA@/) return
            first = latest == "" || substr($0, 1, 16) < substr(latest, 1, 16)
            if (first || kept && /@START@/) keep_latest()
            latest = $0
            pending = !kept && !fatal && !applied
            if (fatal && match($0, /@FATAL@/)) hold(cut($0, "ERROR", substr($0, RSTART, RLENGTH) " "))
            else if (kept) hold($0)
            else if (applied && match($0, /@APPLIED@/)) hold(cut($0, "INFO", substr($0, RSTART, RLENGTH) " "))
            else if (first) keep_latest()
        }
        BEGIN { reach = -1 }
        {
            last = $0
            ends = reach >= 0 && /@COORDINATOR_LOGGER@/
            timed = $0 ~ /@ENTRY@/
            if (reach >= 0) reach -= length($0) - timed * @HEAD@
            context = match($0, /@COORDINATOR@/) ? substr($0, RSTART, RLENGTH) : ""
            if (timed) begin()
            else if (latest != "" && match($0, /@OF_JVM@/)) { words = substr($0, 1, RLENGTH); keep_latest(); hold(words) }
            else if (/@ABOUT_VOTERS@/) hold("(left out) [RaftManager ...]")
            if (fatal && match($0, /@CAUSE@/)) hold(substr($0, RSTART, RLENGTH))
            for (rest = $0; entry != "" && index(rest, "controller.") && match(rest, /@SETTING@/);) {
                words = substr(rest, RSTART, RLENGTH)
                rest = substr(rest, RSTART + RLENGTH)
                keep_latest()
                hold(time(entry) " INFO " words " (@OWN_LOGGER@)")
            }
            if (ends || reach < 0) release(ends)
            if (context ~ /\]$/) reach = @REACH@
        }
        END { keep_latest(); release(0); exit last == "unread" }'
}

# identity KEY: its value in the meta.properties of the current log directory
identity() {
    tr -d ' \r' <"$home/meta.properties" | while IFS== read -r key value; do [ "$key" != "$1" ] || echo "$value"; done
}

# is_own FOLDER GIVEN: whether the logs in $names are those of the current node. Outside the given paths, the node id is not
# enough, because another cluster on this machine can use the same one.
is_own() {
    for name in $names; do lines "$1/$name" || break; done 2>/dev/null | tr -d '\000' 2>/dev/null |
    awk -v id="$id" -v cluster="$cluster" -v signs="$signs" -v given="$2" '
        BEGIN { count = split(signs, sign, " ") }
        match($0, /@NODE@/) && substr($0, RSTART, RLENGTH) ~ ("[ =]" id "]") {
            if (given) likely = 1
            if (/@IDENTITY@/) { if (own = index($0, cluster)) exit; other = 1 }
            for (i = 1; i <= count && !likely; i++) likely = index($0, sign[i])
        }
        END { exit !(own || likely && !other) }'
}

# candidates: the folders that can have the text logs of the current node, one on each line
candidates() {
    printf '%s%s\n%s\n' "$named" "${home%/*}" "${home%/*/*}" | while IFS= read -r base; do printf '%s\n' "$base" "$base/logs" "$base/log"; done
    # head names each file, and so the process whose working directory is the base of a relative folder.
    head -n 9999 /proc/[0-9]*/cmdline 2>/dev/null | tr '\000' '\n' | awk '
        /^==> \/proc\/[0-9]+\/cmdline <==$/ { base = substr($2, 1, length($2) - length("cmdline")) "cwd/" }
        sub(/^-Dkafka\.logs\.dir=/, "") { print (substr($0, 1, 1) == "/" ? "" : base) $0 }'
    printf '%s\n' "${LOG_DIR-}" "${KAFKA_HOME:+$KAFKA_HOME/logs}" @USUAL@
}

# short_logs LOG_DIRECTORY: those of its node, from a week before the first record of the metadata log
short_logs() {
    home=$1 found= since=0
    [ -d "$home/__cluster_metadata-0" ] && [ -r "$home/meta.properties" ] || return 0
    id=$(identity node.id) cluster=$(identity cluster.id) disk=$(identity directory.id)
    case $id in '' | *[!0-9]*) return 0 ;; esac
    if ! command -v awk >/dev/null; then
        warn "took no text log of node $id, because this machine has no awk. Give --logs FOLDER to copy the whole logs."
        return 0
    fi
    signs="directoryId=${disk:-null} [${disk:-null}]" cluster=${cluster:-null}
    for file in "$home"/__cluster_metadata-0/0*.checkpoint; do
        case ${file##*/} in 00000000000000000000-* | *[!0-9a-z.-]*) ;; *) file=${file##*/} signs="$signs ${file%.*}" ;; esac
    done
    for file in "$home"/__cluster_metadata-0/0*.log; do
        since=$((0x0$(od -An -v -tx1 -j 29 -N 6 "$file" 2>/dev/null | tr -d ' \n') / 1000 - @EARLIER@))
        break
    done
    # A here-document would be written to a temporary file.
    left=$(candidates)$newline looked=
    while [ -n "$left" ]; do
        candidate=${left%%"$newline"*} left=${left#*"$newline"} is_given=0
        case $candidate in /*) directory=$(cd -P -- "$candidate" 2>/dev/null && pwd) || continue ;; *) continue ;; esac
        case $looked in *"|$directory|"*) continue ;; esac
        looked="$looked|$directory|" names=$(quorum_logs "$directory" "$since")
        for base in "$candidate" "${candidate%/*}" "${candidate%/*/*}"; do
            case $newline$named in *"$newline$base$newline"*) is_given=1 ;; esac
        done
        [ -n "$names" ] && is_own "$directory" "$is_given" || continue
        case $taken in *"|$directory|"*) found=yes; continue ;; esac
        taken="$taken|$directory|"
        for name in $names; do
            if ! short=$(lines "$directory/$name" | shortened); then
                warn "left out $directory/$name, which could not be read"
            elif [ -n "$short" ]; then
                found=yes
                text "${name%.gz}" "$short$newline"
            fi
        done
    done
    [ -n "$found" ] || warn "found no text log of node $id." '@ADVICE@.'
}

# ---- Kafka's jars ----

# installations LOG_DIRECTORY: the folders that can have them, one on each line. A machine can have several installations, so
# the class path of Kafka's process comes first.
installations() {
    set -- "$1" $(lock "$1")
    [ "$2" != held ] || cat "/proc/$5/cmdline" 2>/dev/null | tr '\000:' '\n\n' | while IFS= read -r entry; do
        case $entry in /*) ;; *) entry=/proc/$5/cwd/$entry ;; esac
        case ${entry##*/} in kafka-metadata-* | '*') printf '%s\n' "${entry%/*}" ;; esac
    done
    printf '%s%s\n%s\n' "$named" "${1%/*}" "${1%/*/*}" | while IFS= read -r base; do printf '%s\n' "$base" "$base/libs"; done
    printf '%s\n' "${KAFKA_HOME:+$KAFKA_HOME/libs}" @LIBS@
}

# has_jars FOLDER
has_jars() {
    for file in "$1"/kafka-metadata-*.jar; do [ ! -f "$file" ] || return 0; done
    return 1
}

# jars LOG_DIRECTORY: those of the first folder that has any, unless the audit knows their release. It reads 64 MiB at most.
jars() {
    [ -d "$1/__cluster_metadata-0" ] || return 0
    left=$(installations "$1")$newline libs=
    while [ -n "$left" ] && [ -z "$libs" ]; do
        candidate=${left%%"$newline"*} left=${left#*"$newline"}
        case $candidate in /*) ! has_jars "$candidate" || libs=$(cd -P -- "$candidate" && pwd) ;; esac
    done
    case $taken in *"|jars $libs|"*) return 0 ;; esac
    taken="$taken|jars $libs|"
    [ -z "$libs" ] || for jar in "$libs"/kafka-metadata-*.jar "$libs"/kafka-server-common-*.jar; do
        version=${jar##*/}
        version=${version#kafka-metadata-}
        version=${version#kafka-server-common-}
        case ${version%.jar} in @KNOWN@ | '*' | *sources | *javadoc | *-test | *-tests | *-fixtures) continue ;; esac
        [ -f "$jar" ] && [ -r "$jar" ] && [ "$(length "$jar")" -le 67108864 ] && content "$jar" 4<"$jar" ||
            warn "could not copy $jar, so the cluster id check can be undecided"
    done
}

# is_among FOLDER COUNT WORD...: whether it is one of the folders after the first COUNT words, by whatever name
is_among() {
    wanted=$1
    shift $(($2 + 2))
    for known; do [ ! "$known" -ef "$wanted" ] || return 0; done
    return 1
}

no_log_directory() {
    printf 'no Kafka log directory in %s\n' "$(plain "$1")" >&2
    echo "If log.dirs names it, Kafka does not start: the disk is not mounted, or the node was never formatted." >&2
}

collect() {
    if [ $# = 0 ] || [ -t 1 ]; then
        echo "usage: umask 077; kraft-audit collect | ssh NODE sh -s -- [--logs FOLDER] LOG_DIRECTORY... >NODE.tar" >&2
        return 2
    fi
    for tool in cat date head expr ls od tr uname wc; do
        command -v "$tool" >/dev/null || { echo "kraft-audit collect: this node has no $tool" >&2; return 1; }
    done
    export LC_ALL=C
    unset CDPATH BLOCK_SIZE LS_BLOCK_SIZE DF_BLOCK_SIZE
    logs= newline='
'
    if [ "$1" = --logs ]; then
        [ $# -gt 1 ] || { echo "kraft-audit collect: --logs needs the folder of server.log" >&2; return 2; }
        logs=$(cd -- "$2" && pwd) || return 2
        shift 2
    fi
    given=$# result=0 notes= settings= empty= reported= folder= gone= named= taken=
    while [ "$given" -gt 0 ]; do
        if [ -f "$1" ] && [ -z "$settings" ] && [ "$# $empty$gone" != '1 ' ]; then
            settings=$1 given=$((given - 1))
            shift
            continue
        fi
        [ "$1" != --logs ] || { echo "kraft-audit collect: --logs FOLDER comes first, and only once" >&2; return 2; }
        if ! (cd -- "$1") 2>/dev/null; then
            # A node that has lost a disk is the one whose other directories are needed most.
            failed "$1"
            case $1 in /*) gone=${1%/} ;; *) gone=$PWD/${1%/} ;; esac
            shift
            given=$((given - 1))
            continue
        fi
        folder=$(cd -- "$1" && pwd) || return 2
        found=
        for directory in "$folder" "$folder"/* "$folder"/*/*; do
            if is_closed "$directory" && [ "${directory##*/}" != lost+found ] && ! is_log_directory "${directory%/*}"; then
                failed "$directory"
            fi
            if is_log_directory "$directory"; then
                found=yes
                is_among "$directory" "$given" "$@" || set -- "$@" "$directory"
                [ "$directory" != "$folder" ] || break
            elif [ "${directory##*/}" != lost+found ] && ! is_log_directory "${directory%/*}" && is_empty "$directory"; then
                # The audit compares these with log.dirs.
                empty="$empty empty $(plain "$directory")
"
                [ "$directory" != "$folder" ] || found=empty
            fi
        done
        named=$named$folder$newline
        if [ -z "$found" ] && [ -z "$(quorum_logs "$folder" 0 1)" ] && ! has_jars "$folder" && ! has_jars "$folder/libs"; then
            no_log_directory "$folder"
            reported=$folder result=1 empty="$empty unformatted $(plain "$folder")
"
        fi
        shift
        given=$((given - 1))
    done
    [ -n "$folder" ] || folder=$gone reported=$gone found=empty
    [ -n "$folder" ] || return 2
    if [ $# = 0 ]; then
        # The settings and the text logs of a node that was never formatted are still worth an audit.
        [ "$reported" = "$folder" ] || no_log_directory "$folder"
        [ -n "$settings" ] || return 2
        # An audit takes empty folders beside the settings for the new disks of that node.
        printf '%s' "$empty" | while read -r kind path; do
            [ "$kind" != empty ] || header "${path#/}/" 0 "$(date +%s)" 5
        done
        directory=$folder result=1
        [ "$found" != empty ] || directory=${folder%/*}
        text server.properties "$(harmless <"$settings")"
    fi
    # The log holds credentials.
    [ ! -f /dev/fd/3 ] || chmod go= /dev/fd/3 2>/dev/null
    unseen=$notes
    for each; do
        pack "$each"
        unseen=
    done
    if [ -n "$logs" ]; then text_logs "$logs"; else for each; do short_logs "$each"; done; fi
    for each; do jars "$each"; done
    zeros 1024
    return "$result"
}

collect "$@" </dev/null 3>&1
