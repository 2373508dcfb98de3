import java.io.*;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.*;

/** One controller and three brokers on loopback. Each logs its requests to DIRECTORY/ID.log. */
final class Cluster {
    private static final String HOST = "127.0.0.1";
    private static final int CONTROLLER = 100;
    private static final List<Integer> NODES = List.of(CONTROLLER, 1, 2, 3);
    private static final int PATIENCE_MILLIS = 300_000;

    final Admin admin;
    private final Path directory;
    private final Map<Integer, String> addresses = new HashMap<>();
    private final Map<Integer, Process> processes = new ConcurrentHashMap<>();

    Cluster(Path directory) throws Exception {
        this.directory = Files.createDirectories(directory);
        Runtime.getRuntime().addShutdownHook(
            new Thread(() -> processes.values().forEach(Process::destroyForcibly)));
        Files.writeString(directory.resolve("log4j2.properties"), """
            appender.out.type=Console
            appender.out.name=out
            appender.out.layout.type=PatternLayout
            appender.out.layout.pattern=%d{HH:mm:ss.nnnnnnnnn} %p %c{1} %m%n
            rootLogger.level=warn
            rootLogger.appenderRef.out.ref=out
            logger.requests.name=kafka.request.logger
            logger.requests.level=debug
            """);
        String clusterId = Uuid.randomUuid().toString();
        for (int id : NODES) {
            format(id, clusterId);
            start(id);
        }
        admin = Admin.create(Map.of("bootstrap.servers", bootstrap(), "client.id", "admin"));
        await(() -> admin.describeCluster().nodes().get().size() == 3);
    }

    private void format(int id, String clusterId) throws Exception {
        try (var socket = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            addresses.put(id, HOST + ":" + socket.getLocalPort());
        }
        Files.writeString(Path.of(file(id, ".properties")), """
            node.id=%d
            process.roles=%s
            listeners=%s://%s
            controller.quorum.voters=%d@%s
            log.dirs=%s
            controller.listener.names=CONTROLLER
            transaction.state.log.num.partitions=1
            offsets.topic.num.partitions=1
            auto.leader.rebalance.enable=false
            log.cleaner.dedupe.buffer.size=4194304
            initial.broker.registration.timeout.ms=300000
            """.formatted(id, id == CONTROLLER ? "controller" : "broker",
                id == CONTROLLER ? "CONTROLLER" : "PLAINTEXT", addresses.get(id),
                CONTROLLER, addresses.get(CONTROLLER), file(id, ".data")));
        String[] command = {"format", "--cluster-id=" + clusterId, "-c", file(id, ".properties")};
        if (kafka.tools.StorageTool.execute(command, System.err) != 0) {
            throw new IOException("cannot format node " + id);
        }
    }

    private String file(int id, String suffix) {
        return directory.resolve(id + suffix).toString();
    }

    List<String> bootstrap() {
        return List.of(addresses.get(1), addresses.get(2), addresses.get(3));
    }

    void start(int id) throws IOException {
        processes.put(id, new ProcessBuilder("java", "-Xmx256m", "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-Dlog4j2.configurationFile=" + directory.resolve("log4j2.properties"),
            "-cp", System.getProperty("java.class.path"), "kafka.Kafka", file(id, ".properties"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(new File(file(id, ".log")))).start());
    }

    void stop(int id) throws InterruptedException {
        processes.get(id).destroy();
        processes.get(id).waitFor();
    }

    TopicPartitionInfo partition(String topic) throws Exception {
        var topics = admin.describeTopics(List.of(topic)).allTopicNames().get();
        return topics.get(topic).partitions().get(0);
    }

    void awaitIsr(String topic, int size) throws Exception {
        await(() -> partition(topic).isr().size() == size);
    }

    /** Polls a condition. Errors are expected while brokers start and metadata spreads. */
    static void await(Callable<Boolean> condition) throws Exception {
        Exception last = new TimeoutException();
        long end = System.currentTimeMillis() + PATIENCE_MILLIS;
        for (; System.currentTimeMillis() < end; Thread.sleep(500)) {
            try {
                if (condition.call()) return;
            } catch (ExecutionException e) {
                last = e;
            }
        }
        throw last;
    }
}
