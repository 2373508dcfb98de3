import java.io.*;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import java.util.stream.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.*;

/** A controller, "ctl", and its brokers, "b1" and so on, with Kafka's defaults. */
final class Nodes {
  /** Half of a cluster's ports are advertised, and its nodes listen on the others. */
  static final int PORTS = 20;
  static final String CONTROLLER = "ctl";

  /** What Kafka's config/server.properties sets for its one broker. */
  private static final Map<String, String> SAMPLE_CONFIG = Map.of(
      "offsets.topic.replication.factor", "1",
      "transaction.state.log.replication.factor", "1",
      "transaction.state.log.min.isr", "1");

  final Network network = new Network();
  final List<String> brokers = new ArrayList<>();
  private final Path directory;
  private final int firstPort;
  private final Predicate<String> isKilled;
  private final Uuid clusterId = Uuid.randomUuid();
  private final Map<String, String> settings = new TreeMap<>();
  private final Map<String, Server> servers = new HashMap<>();

  /** The nodes that are up, each with the end of its startup. */
  private final Map<String, CompletableFuture<Void>> up = new ConcurrentHashMap<>();

  Nodes(Path directory, int firstPort, int count, Map<String, String> given,
      Predicate<String> isKilled) throws IOException {
    this.directory = Files.createDirectory(directory);
    this.firstPort = firstPort;
    this.isKilled = isKilled;
    if (count == 1) {
      settings.putAll(SAMPLE_CONFIG);
    }
    settings.putAll(given);
    format(CONTROLLER);
    while (brokers.size() < count) {
      formatBroker();
    }
    start(CONTROLLER).join();
    startBrokers();
  }

  /**
   * Kafka places an internal topic at random. If it has one partition, this picks the brokers in
   * their order, so that a history knows which is the coordinator.
   */
  void placeCoordinators() throws ExecutionException, InterruptedException {
    place("offsets.topic.num.partitions", "__consumer_offsets", Map.of());
    place("transaction.state.log.num.partitions", "__transaction_state",
        Map.of("min.insync.replicas", "2"));
  }

  private void place(String count, String name, Map<String, String> more)
      throws ExecutionException, InterruptedException {
    if (!"1".equals(settings.get(count))) {
      return;
    }
    var configs = new HashMap<>(more);
    configs.putAll(Map.of("cleanup.policy", "compact", "segment.bytes", "104857600"));
    var topic = new NewTopic(name, Map.of(0, List.of(1, 2, 3))).configs(configs);
    admin(a -> a.createTopics(List.of(topic)).all());
  }

  void addBroker() throws IOException {
    formatBroker();
    start(brokers.getLast()).join();
  }

  String bootstrap() {
    return addresses(brokers);
  }

  /** The brokers that have started, and hear from the controller unless that is down. */
  List<String> informed() {
    return brokers.stream().filter(b -> up.containsKey(b) && up.get(b).isDone())
        .filter(b -> !network.isCut(b, CONTROLLER)).toList();
  }

  String adminBootstrap() {
    return informed().isEmpty() ? bootstrap() : addresses(informed());
  }

  /** Makes a call with a new client, as a tool does. An old one may remember a dead broker. */
  <T> T admin(Function<Admin, KafkaFuture<T>> call)
      throws ExecutionException, InterruptedException {
    var admin = Admin.create(Map.of("bootstrap.servers", adminBootstrap(), "client.id", "admin"));
    try {
      return call.apply(admin).get();
    } finally {
      admin.close(Duration.ZERO);
    }
  }

  CompletableFuture<Void> start(String node) throws IOException {
    network.open(node, port(node), port(node) + PORTS / 2);
    up.put(node, CompletableFuture.runAsync(servers.get(node)::start,
        Thread.ofPlatform()::start));
    return up.get(node);
  }

  /** Starts all brokers that are down at once, and waits for them. */
  void startBrokers() throws IOException {
    var startups = new ArrayList<CompletableFuture<Void>>();
    for (String broker : brokers) {
      if (!up.containsKey(broker)) {
        startups.add(start(broker));
      }
    }
    startups.forEach(CompletableFuture::join);
  }

  void stop(String node) throws IOException {
    up.remove(node).join();
    servers.get(node).stop();
    network.close(node);
  }

  void kill(String node) throws IOException {
    up.remove(node);
    servers.get(node).kill();
    network.close(node);
  }

  void killBrokers() throws IOException {
    for (String broker : brokers) {
      if (up.containsKey(broker)) {
        kill(broker);
      }
    }
  }

  /** Stops the controller last, since the brokers need it to stop. */
  void close() throws IOException {
    if (!up.containsKey(CONTROLLER)) {
      start(CONTROLLER).join();
    }
    for (String broker : brokers) {
      network.heal(broker, CONTROLLER);
    }
    for (String broker : brokers) {
      if (!isKilled.test(broker) && up.containsKey(broker)) {
        stop(broker);
      }
    }
    killBrokers();
    stop(CONTROLLER);
  }

  private void formatBroker() throws IOException {
    brokers.add("b" + (brokers.size() + 1));
    format(brokers.getLast());
  }

  private void format(String node) throws IOException {
    boolean isController = node.equals(CONTROLLER);
    var text = new StringBuilder("""
        node.id=%1$d
        process.roles=%2$s
        listeners=%3$s://127.0.0.1:%4$d
        advertised.listeners=%3$s://%5$s
        controller.listener.names=CONTROLLER
        controller.quorum.voters=0@%6$s
        log.dirs=%7$s
        log.cleaner.dedupe.buffer.size=4194304
        metrics.jmx.exclude=.*
        num.io.threads=2
        num.network.threads=1
        group.coordinator.threads=1
        metadata.max.idle.interval.ms=0
        """.formatted(id(node), isController ? "controller" : "broker",
            isController ? "CONTROLLER" : "PLAINTEXT", port(node) + PORTS / 2, address(node),
            address(CONTROLLER), directory.resolve(node + ".data")));
    settings.forEach((key, value) -> text.append(key + "=" + value + "\n"));
    Path file = Files.writeString(directory.resolve(node + ".properties"), text);
    String[] command = {"format", "--cluster-id=" + clusterId, "-c", file.toString()};
    if (kafka.tools.StorageTool.execute(command, System.err) != 0) {
      throw new IOException("cannot format " + file);
    }
    servers.put(node, new Server(file, !isController && isKilled.test(node)));
  }

  private static int id(String node) {
    return node.equals(CONTROLLER) ? 0 : Integer.parseInt(node.substring(1));
  }

  private int port(String node) {
    return firstPort + id(node);
  }

  private String address(String node) {
    return "127.0.0.1:" + port(node);
  }

  private String addresses(List<String> nodes) {
    return nodes.stream().map(this::address).collect(Collectors.joining(","));
  }
}
