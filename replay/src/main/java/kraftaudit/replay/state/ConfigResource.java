package kraftaudit.replay.state;

/**
 * What settings belong to.
 *
 * @param type Kafka's code, such as {@link #TOPIC}
 * @param name empty for the default of all brokers
 */
public record ConfigResource(int type, String name) {
    public static final int TOPIC = 2;
    public static final int BROKER = 4;
    public static final int BROKER_LOGGER = 8;
    /** The default of all brokers. */
    public static final ConfigResource ALL_BROKERS = new ConfigResource(BROKER, "");

    public static ConfigResource topic(String name) {
        return new ConfigResource(TOPIC, name);
    }

    public static ConfigResource broker(int id) {
        return new ConfigResource(BROKER, Integer.toString(id));
    }

    public boolean isTopic() {
        return type == TOPIC;
    }

    /** Its name in reports. */
    @Override
    public String toString() {
        return Codes.configResource(type) + (name.isEmpty() ? "" : " " + name);
    }
}
