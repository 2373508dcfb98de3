import java.io.*;
import java.net.*;
import java.nio.file.*;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.common.Uuid;

/** A cluster of one Kafka process. The other site reaches it through a relay that can be cut. */
class Site {
  static final List<Process> children = new CopyOnWriteArrayList<>();

  final String name;
  final String address;
  final String remoteAddress;
  final Path config;
  final List<Socket> relayed = new ArrayList<>();
  boolean cut;
  Process process;
  Admin admin;

  /** Takes four ports of 127.0.0.1, from the given one on. */
  Site(String name, Path directory, int port, String... settings) throws Exception {
    this.name = name;
    address = "127.0.0.1:" + port;
    remoteAddress = "127.0.0.1:" + (port + 3);
    config = Files.writeString(directory.resolve(name + ".properties"), """
        node.id=1
        process.roles=broker,controller
        controller.quorum.voters=1@127.0.0.1:%2$d
        controller.listener.names=CONTROLLER
        listeners=PLAINTEXT://%1$s,CONTROLLER://127.0.0.1:%2$d,LINK://127.0.0.1:%3$d
        advertised.listeners=PLAINTEXT://%1$s,LINK://%4$s
        listener.security.protocol.map=PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,LINK:PLAINTEXT
        log.dirs=%5$s
        offsets.topic.num.partitions=1
        offsets.topic.replication.factor=1
        transaction.state.log.num.partitions=1
        transaction.state.log.replication.factor=1
        transaction.state.log.min.isr=1
        auto.create.topics.enable=false
        log.cleaner.dedupe.buffer.size=4194304
        """.formatted(address, port + 1, port + 2, remoteAddress, directory.resolve(name))
        + String.join("\n", settings));
    String[] format = {"format", "--cluster-id=" + Uuid.randomUuid(), "-c", config.toString()};
    if (kafka.tools.StorageTool.execute(format, System.err) != 0) {
      throw new IOException("cannot format " + name);
    }
    var relay = new ServerSocket(port + 3, 50, InetAddress.getByName("127.0.0.1"));
    Drill.background(() -> {
      while (true) {
        relay(relay.accept(), port + 2);
      }
    });
    start();
  }

  static Process java(String main, Path config, String... arguments) throws IOException {
    var command = new ArrayList<>(List.of("java", "-Xmx400m", "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1", "-Dlog4j2.level=INFO",
        "-cp", System.getProperty("java.class.path"), main, config.toString()));
    command.addAll(List.of(arguments));
    Process child = new ProcessBuilder(command).redirectErrorStream(true)
        .redirectOutput(ProcessBuilder.Redirect.appendTo(new File(config + ".log"))).start();
    children.add(child);
    return child;
  }

  void start() throws Exception {
    process = java("kafka.Kafka", config);
    admin = Admin.create(Map.of("bootstrap.servers", address, "default.api.timeout.ms", 180_000));
    admin.listTopics().names().get();
  }

  void kill() throws Exception {
    admin.close();
    process.destroyForcibly().waitFor();
  }

  synchronized void setCut(boolean cut) throws IOException {
    this.cut = cut;
    for (Socket socket : relayed) {
      socket.close();
    }
    relayed.clear();
  }

  synchronized void relay(Socket client, int port) throws IOException {
    if (cut) {
      client.close();
      return;
    }
    try {
      var broker = new Socket("127.0.0.1", port);
      relayed.addAll(List.of(client, broker));
      Drill.background(() -> pipe(client, broker));
      Drill.background(() -> pipe(broker, client));
    } catch (ConnectException brokerIsDown) {
      client.close();
    }
  }

  static void pipe(Socket from, Socket to) throws IOException {
    try (from; to) {
      to.setTcpNoDelay(true);
      from.getInputStream().transferTo(to.getOutputStream());
    } catch (SocketException closed) {
      // Either side has gone, or the link was cut.
    }
  }
}
