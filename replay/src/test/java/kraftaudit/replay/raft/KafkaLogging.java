package kraftaudit.replay.raft;

import org.slf4j.ILoggerFactory;
import org.slf4j.IMarkerFactory;
import org.slf4j.LoggerFactory;
import org.slf4j.Marker;
import org.slf4j.event.Level;
import org.slf4j.helpers.BasicMarkerFactory;
import org.slf4j.helpers.LegacyAbstractLogger;
import org.slf4j.helpers.MessageFormatter;
import org.slf4j.helpers.NOPMDCAdapter;
import org.slf4j.spi.MDCAdapter;
import org.slf4j.spi.SLF4JServiceProvider;

/**
 * Sends what Kafka logs at INFO and above to the simulated node that is running on this thread, and discards the rest. The system
 * property {@code slf4j.provider} has to name this class.
 */
public final class KafkaLogging implements SLF4JServiceProvider {
    private static final ThreadLocal<ServerLog> RUNNING = new ThreadLocal<>();

    /** Runs an action of a node. */
    static void to(ServerLog log, Runnable action) {
        ServerLog outer = RUNNING.get();
        RUNNING.set(log);
        try {
            action.run();
        } finally {
            RUNNING.set(outer);
        }
    }

    /** Outside Maven, this only works before Kafka has logged anything. */
    static void install() {
        System.setProperty("slf4j.provider", KafkaLogging.class.getName());
        System.setProperty("slf4j.internal.verbosity", "WARN");
        if (!(LoggerFactory.getLogger("probe") instanceof NodeLogger)) {
            throw new IllegalStateException("start Java with -Dslf4j.provider=" + KafkaLogging.class.getName());
        }
    }

    @Override
    public ILoggerFactory getLoggerFactory() {
        return NodeLogger::new;
    }

    @Override
    public IMarkerFactory getMarkerFactory() {
        return new BasicMarkerFactory();
    }

    @Override
    public MDCAdapter getMDCAdapter() {
        return new NOPMDCAdapter();
    }

    @Override
    public String getRequestedApiVersion() {
        return "2.0";
    }

    @Override
    public void initialize() {
    }

    private static final class NodeLogger extends LegacyAbstractLogger {
        private static final long serialVersionUID = 1;

        NodeLogger(String name) {
            this.name = name;
        }

        @Override
        public boolean isTraceEnabled() {
            return false;
        }

        @Override
        public boolean isDebugEnabled() {
            return false;
        }

        @Override
        public boolean isInfoEnabled() {
            return RUNNING.get() != null;
        }

        @Override
        public boolean isWarnEnabled() {
            return isInfoEnabled();
        }

        @Override
        public boolean isErrorEnabled() {
            return isInfoEnabled();
        }

        @Override
        protected String getFullyQualifiedCallerName() {
            return null;
        }

        @Override
        protected void handleNormalizedLoggingCall(Level level, Marker marker, String pattern, Object[] values, Throwable error) {
            RUNNING.get().add(level.name(), name, MessageFormatter.basicArrayFormat(pattern, values), error);
        }
    }
}
