package kraftaudit.reader.settings;

/** Where a container's connections lead, as far as its files show. No name is looked up. */
public interface Network {
    /** For a container on its host's network, and for settings that belong to no container. */
    Network UNKNOWN = (host, port) -> new Destination(Kind.UNKNOWN, port);

    /** What is behind an address. */
    enum Kind {
        /** The container itself, or a replica of it. */
        OWN,
        /** A Service that forwards to the container. */
        OWN_SERVICE,
        /** Another container, or a Service for one. */
        OTHER,
        /** A container that shares no network with this one. */
        OTHER_NETWORK,
        /** A Service that does not forward the port. */
        CLOSED_PORT,
        /** A Service whose selector matches none of the pods. */
        EMPTY_SERVICE,
        /** The name of a pod that its workload does not create. */
        NO_POD,
        /** A name that the files could be expected to define, and do not. It may still resolve. */
        UNLISTED,
        UNKNOWN
    }

    /** @param port the one at which a connection arrives; 0 if that is unknown */
    record Destination(Kind kind, int port) {
        public boolean isOwn() {
            return kind == Kind.OWN || kind == Kind.OWN_SERVICE;
        }
    }

    /** @param host in lower case */
    Destination find(String host, int port);
}
