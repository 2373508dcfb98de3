import java.io.FileInputStream;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;

/** Commits after each bill, and fails at the fourth. Arguments: SERVERS TOPIC CONFIG_FILE... */
public class Billing {
    static class FailedBill extends Exception {}

    public static void main(String[] args) throws Exception {
        for (int i = 2; i < args.length; i++) {
            var config = new Properties();
            try (var file = new FileInputStream(args[i])) {
                config.load(file);
            }
            config.put("bootstrap.servers", args[0]);
            var text = new StringDeserializer();
            try (var consumer = new KafkaConsumer<>(config, text, text)) {
                bill(consumer, args[1]);
            } catch (FailedBill expected) {
                // The consumer is closed, and the test reads its group's offset.
            }
        }
    }

    static void bill(KafkaConsumer<String, String> consumer, String topic) throws FailedBill {
        consumer.subscribe(List.of(topic));
        long deadline = System.currentTimeMillis() + Duration.ofMinutes(5).toMillis();
        while (System.currentTimeMillis() < deadline) {
            for (var order : consumer.poll(Duration.ofSeconds(1))) {
                if (order.offset() == 3) {
                    throw new FailedBill();
                }
                consumer.commitSync(Map.of(new TopicPartition(topic, order.partition()),
                        new OffsetAndMetadata(order.offset() + 1)));
            }
        }
        throw new IllegalStateException("the fourth order never came");
    }
}
