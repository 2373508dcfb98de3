import java.io.IOException;
import java.nio.file.*;
import java.util.*;
import kafka.server.*;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.utils.*;

/**
 * A controller and its brokers, with Kafka's defaults. Every history needs a cluster of its own,
 * and a process for each node would be too many, so these run in the recorder's process.
 */
final class Nodes {
  static final int PORTS = 10;
  private static final int CONTROLLER = 0;

  /** What Kafka's config/server.properties sets for its one broker. */
  private static final Map<String, String> SAMPLE_CONFIG = Map.of(
      "offsets.topic.replication.factor", "1",
      "transaction.state.log.replication.factor", "1",
      "transaction.state.log.min.isr", "1");

  final Admin admin;
  private final Path directory;
  private final int firstPort;
  private final Uuid clusterId = Uuid.randomUuid();
  private final Map<String, String> settings = new TreeMap<>();
  private final TreeMap<Integer, KafkaRaftServer> servers = new TreeMap<>();
  private int brokers;

  Nodes(Path directory, int firstPort, int count, Map<String, String> given) throws Exception {
    this.directory = Files.createDirectory(directory);
    this.firstPort = firstPort;
    if (count == 1) {
      settings.putAll(SAMPLE_CONFIG);
    }
    settings.putAll(given);
    format(CONTROLLER);
    start(CONTROLLER);
    while (brokers < count) {
      addBroker();
    }
    admin = Admin.create(Map.of("bootstrap.servers", bootstrap()));
  }

  void addBroker() throws IOException {
    format(++brokers);
    start(brokers);
  }

  String bootstrap() {
    var addresses = new StringJoiner(",");
    for (int id = 1; id <= brokers; id++) {
      addresses.add(address(id));
    }
    return addresses.toString();
  }

  /** Returns once the broker is unfenced. */
  void start(int id) throws IOException {
    var config = KafkaConfig.fromProps(Utils.loadProps(file(id).toString()), false);
    servers.put(id, new KafkaRaftServer(config, Time.SYSTEM));
    servers.get(id).startup();
  }

  /** Does what Kafka's shutdown hook does at a SIGTERM. */
  void stop(int id) {
    servers.get(id).shutdown();
    servers.remove(id).awaitShutdown();
  }

  /** Stops the controller last, since the brokers need it to stop. */
  void close() {
    admin.close();
    List.copyOf(servers.descendingKeySet()).forEach(this::stop);
  }

  private void format(int id) throws IOException {
    var text = new StringBuilder("""
        node.id=%d
        process.roles=%s
        listeners=%s://%s
        controller.listener.names=CONTROLLER
        controller.quorum.voters=%d@%s
        log.dirs=%s
        log.cleaner.dedupe.buffer.size=4194304
        metrics.jmx.exclude=.*
        """.formatted(id, id == CONTROLLER ? "controller" : "broker",
            id == CONTROLLER ? "CONTROLLER" : "PLAINTEXT", address(id),
            CONTROLLER, address(CONTROLLER), directory.resolve(id + ".data")));
    settings.forEach((key, value) -> text.append(key + "=" + value + "\n"));
    Files.writeString(file(id), text);
    String[] command = {"format", "--cluster-id=" + clusterId, "-c", file(id).toString()};
    if (kafka.tools.StorageTool.execute(command, System.err) != 0) {
      throw new IOException("cannot format " + file(id));
    }
  }

  private Path file(int id) {
    return directory.resolve(id + ".properties");
  }

  private String address(int id) {
    return "127.0.0.1:" + (firstPort + id);
  }
}
