import java.nio.file.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringSerializer;

/** Conversations DIRECTORY plays histories on one cluster, and prints what reduce.py needs. */
public final class Conversations {
    private static final int SETTLE_MILLIS = 3000;
    private static Cluster cluster;
    private static String topic;
    private static LocalTime from;

    public static void main(String[] args) throws Exception {
        cluster = new Cluster(Path.of(args[0]));
        try {
            transactions();
            notEnoughReplicas();
            outOfRange();
            divergingEpoch();
        } catch (Exception e) {
            e.printStackTrace();
            System.exit(1);
        }
        System.exit(0);
    }

    private static void transactions() throws Exception {
        create("__transaction_state", List.of(2, 3, 1), "cleanup.policy", "compact");
        create("__consumer_offsets", List.of(3, 1, 2), "cleanup.policy", "compact");
        create("t", List.of(1, 2, 3), "min.insync.replicas", "2");
        var old = producer("p", "transactional.id", "t1");
        old.initTransactions();
        old.beginTransaction();
        put(old, "a");
        begin();
        old.abortTransaction();
        end("abort");

        var next = producer("q", "transactional.id", "t1");
        begin();
        next.initTransactions();
        Thread.sleep(SETTLE_MILLIS);
        old.beginTransaction();
        put(old, "b");
        Thread.sleep(SETTLE_MILLIS);
        try {
            old.abortTransaction();
        } catch (KafkaException e) {
            System.err.println(e);
        }
        end("fenced");

        next.beginTransaction();
        begin();
        next.sendOffsetsToTransaction(
            Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(2)),
            new ConsumerGroupMetadata("g"));
        end("offsets");
        next.commitTransaction();
        Thread.sleep(SETTLE_MILLIS);
        old.close();
        next.close();
        cluster.admin.deleteTopics(List.of("t", "__transaction_state", "__consumer_offsets"))
            .all().get();
    }

    private static void notEnoughReplicas() throws Exception {
        create("u", List.of(1, 2), "min.insync.replicas", "2");
        try (var producer = producer("p", "retries", "1", "enable.idempotence", "false")) {
            put(producer, "a");
            begin();
            cluster.stop(2);
            end("shutdown");
            begin();
            put(producer, "b");
            end("not-enough-replicas");
        }
    }

    /** Continues with broker 2 down. The leader's log then starts beyond that broker's end. */
    private static void outOfRange() throws Exception {
        var resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        cluster.admin.incrementalAlterConfigs(Map.of(resource, List.of(new AlterConfigOp(
            new ConfigEntry("min.insync.replicas", "1"), AlterConfigOp.OpType.SET)))).all().get();
        Thread.sleep(SETTLE_MILLIS);
        write("b", "c");
        cluster.admin.deleteRecords(
            Map.of(new TopicPartition(topic, 0), RecordsToDelete.beforeOffset(2))).all().get();
        recordReturn(2, "out-of-range");
        cluster.admin.deleteTopics(List.of(topic)).all().get();
    }

    private static void divergingEpoch() throws Exception {
        create("v", List.of(1, 2), "unclean.leader.election.enable", "true");
        write("a");
        Thread.sleep(SETTLE_MILLIS);
        cluster.stop(2);
        write("b");
        cluster.stop(1);
        cluster.start(2);
        Cluster.await(() -> cluster.partition(topic).isr().stream().anyMatch(n -> n.id() == 2));
        write("c");
        recordReturn(1, "diverging-epoch");
    }

    private static void recordReturn(int broker, String name) throws Exception {
        begin();
        cluster.start(broker);
        cluster.awaitIsr(topic, 2);
        end(name);
    }

    private static void create(String name, List<Integer> replicas, String config, String value)
            throws Exception {
        topic = name;
        var wanted = new NewTopic(name, Map.of(0, replicas)).configs(Map.of(config, value));
        Uuid id = cluster.admin.createTopics(List.of(wanted)).topicId(name).get();
        System.out.println("topic " + id + " " + name);
        cluster.awaitIsr(name, replicas.size());
        Thread.sleep(SETTLE_MILLIS);
    }

    private static Producer<String, String> producer(String name, String... settings) {
        Map<String, Object> config = new HashMap<>(
            Map.of("bootstrap.servers", cluster.bootstrap(), "client.id", name));
        for (int i = 0; i < settings.length; i += 2) config.put(settings[i], settings[i + 1]);
        return new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
    }

    private static void write(String... keys) throws Exception {
        try (var producer = producer("p", "enable.idempotence", "false")) {
            for (String key : keys) put(producer, key);
        }
    }

    /** Sends one record. A refusal is part of the conversation. */
    private static void put(Producer<String, String> producer, String key) throws Exception {
        try {
            producer.send(new ProducerRecord<>(topic, 0, key, "1")).get();
        } catch (ExecutionException e) {
            System.err.println(e.getCause());
        }
    }

    private static void begin() throws InterruptedException {
        Thread.sleep(SETTLE_MILLIS);
        from = LocalTime.now();
    }

    private static void end(String name) throws InterruptedException {
        Thread.sleep(2 * SETTLE_MILLIS);
        System.out.println("window " + name + " " + from + " " + LocalTime.now());
    }
}
