# A static quorum grows from one voter to three and shrinks to two, each time by a change of controller.quorum.voters.
# voters NODE...: gives these nodes the settings of a static quorum of just them
voters() {
    local node list=
    controllers=("$@")
    for node in "$@"; do list=$list,$node@127.0.0.1:$(port "$node"); done
    for node in "$@"; do
        configure "$node" controller
        sed -i "s/^controller.quorum.bootstrap.servers=.*/controller.quorum.voters=${list#,}/" "$work/node$node.properties"
    done
    note "controller.quorum.voters lists $*"
}

voters 1
format 1
start 1
status
status
stop 1
voters 1 2 3
format 2
format 3
# Two empty nodes could elect each other, so the third waits until the second has the log.
start 1
start 2
status
start 3
sleep 10
status
for node in 3 2 1; do stop $node; done
voters 1 2
start 1
start 2
status
status
for node in 2 1; do stop $node; done
collect 1 2 3
