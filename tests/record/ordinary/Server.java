import java.io.*;
import java.nio.file.Path;
import java.util.concurrent.*;
import kafka.server.*;
import org.apache.kafka.common.utils.*;

/**
 * A broker or a controller. A process for each would be too many, so it runs in the recorder's
 * process unless a history kills it. Then it runs in a child, which does what its input says.
 */
final class Server {
  private final Path config;
  private final boolean isChild;
  private KafkaRaftServer kafka;
  private Process child;

  Server(Path config, boolean isChild) {
    this.config = config;
    this.isChild = isChild;
  }

  /** The child. It ends with its input, so it never outlives the recorder. */
  public static void main(String[] args) throws IOException {
    var server = new Server(Path.of(args[0]), false);
    var answers = System.out;
    System.setOut(System.err);
    var worker = Executors.newSingleThreadExecutor();
    new BufferedReader(new InputStreamReader(System.in)).lines().forEach(order ->
        CompletableFuture.runAsync(order.equals("start") ? server::start : server::stop, worker)
            .whenComplete((_, failure) -> answers.println(failure == null ? "done" : failure)));
    Runtime.getRuntime().halt(0);
  }

  /** Returns once Kafka has started, which for a broker is when it is unfenced. */
  void start() {
    if (isChild) {
      order("start");
      return;
    }
    try {
      kafka = new KafkaRaftServer(KafkaConfig.fromProps(Utils.loadProps(config.toString()), false),
          Time.SYSTEM);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    kafka.startup();
  }

  /** Does what Kafka's shutdown hook does at a SIGTERM. */
  void stop() {
    if (isChild) {
      order("stop");
      return;
    }
    kafka.shutdown();
    kafka.awaitShutdown();
  }

  /** Sends a SIGKILL. */
  void kill() {
    child.destroyForcibly().onExit().join();
  }

  private void order(String order) {
    try {
      if (child == null || !child.isAlive()) {
        child = new ProcessBuilder(ProcessHandle.current().info().command().orElseThrow(),
            "-Xmx400m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-Xlog:disable",
            "-cp", System.getProperty("java.class.path"), "Server", config.toString())
            .redirectError(ProcessBuilder.Redirect.INHERIT).start();
      }
      child.outputWriter().append(order).append("\n").flush();
      String answer = child.inputReader().readLine();
      if (!"done".equals(answer)) {
        throw new IOException("cannot " + order + " " + config + ": " + answer);
      }
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
