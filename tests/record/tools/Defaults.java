import java.util.*;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.clients.consumer.ConsumerConfig;
import org.apache.kafka.clients.producer.ProducerConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.connect.mirror.MirrorCheckpointConnector;
import org.apache.kafka.connect.mirror.MirrorHeartbeatConnector;
import org.apache.kafka.connect.mirror.MirrorSourceConnector;
import org.apache.kafka.connect.runtime.distributed.Crypto;
import org.apache.kafka.connect.runtime.distributed.DistributedConfig;
import org.apache.kafka.storage.internals.log.LogConfig;

/** Prints the defaults from which Kafka's documentation is generated, as OWNER NAME=VALUE. */
public class Defaults {
    public static void main(String[] args) throws Exception {
        print("broker", kafka.server.KafkaConfig.configDef().configKeys());
        print("topic", LogConfig.configKeys());
        print("producer", ProducerConfig.configDef().configKeys());
        print("consumer", ConsumerConfig.configDef().configKeys());
        print("admin", AdminClientConfig.configDef().configKeys());
        var connectors = new HashMap<>(new MirrorSourceConnector().config().configKeys());
        connectors.putAll(new MirrorCheckpointConnector().config().configKeys());
        connectors.putAll(new MirrorHeartbeatConnector().config().configKeys());
        print("connector", connectors);
        print("worker", workerConfig().configKeys());
    }

    /** Kafka hands out this definition only as HTML. */
    private static ConfigDef workerConfig() throws Exception {
        var define = DistributedConfig.class.getDeclaredMethod("config", Crypto.class);
        define.setAccessible(true);
        return (ConfigDef) define.invoke(null, Crypto.SYSTEM);
    }

    private static void print(String owner, Map<String, ConfigDef.ConfigKey> keys) {
        for (ConfigDef.ConfigKey key : new TreeMap<>(keys).values()) {
            if (key.hasDefault() && key.defaultValue != null) {
                String value = key.defaultValue instanceof List<?> list
                    ? String.join(",", list.stream().map(Defaults::name).toList())
                    : name(key.defaultValue);
                System.out.println(owner + " " + key.name + "=" + value);
            }
        }
    }

    private static String name(Object value) {
        return value instanceof Class<?> type ? type.getName() : value.toString();
    }
}
