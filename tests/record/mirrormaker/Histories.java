import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.regex.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.common.utils.Exit;
import org.apache.kafka.connect.errors.ConnectException;
import org.apache.kafka.connect.errors.NotFoundException;
import org.apache.kafka.connect.mirror.*;

/**
 * Plays histories side by side on two real clusters, and writes NAME.recorded beside each:
 * Histories EMPTY_DIRECTORY FIRST_PORT NAME.history...
 *
 * <p>Each has its own MirrorMaker in this process, and its number after its aliases and topics. The
 * clusters are those of the first history, so one with an outage is played alone.
 */
public class Histories {
  static final Pattern WORD = Pattern.compile("[^ (]+(\\([^)]*\\))?");
  static final Pattern EXCEPTION = Pattern.compile("(?m)^(?:Caused by: )?[a-z.]+\\.(\\w+Exception)");
  static final List<Site> sites = new ArrayList<>();
  static final List<Histories> histories = new CopyOnWriteArrayList<>();

  final int number;
  final SourceAndTarget flow;
  final Map<String, String> properties = new TreeMap<>();
  final List<String> recorded = new ArrayList<>();
  KafkaProducer<String, String> producer;
  volatile MirrorMaker maker;
  volatile boolean hasExited;

  Histories(int number) {
    this.number = number;
    flow = new SourceAndTarget("A" + number, "B" + number);
  }

  public static void main(String[] args) throws Exception {
    Runtime.getRuntime().addShutdownHook(
        new Thread(() -> Site.children.forEach(Process::destroyForcibly)));
    for (String line : Files.readAllLines(Path.of(args[2]))) {
      if (line.startsWith("cluster ")) {
        sites.add(new Site(sites.isEmpty() ? "A" : "B", Path.of(args[0]),
            Integer.parseInt(args[1]) + 4 * sites.size(),
            Arrays.stream(line.split(" ")).skip(2).toArray(String[]::new)));
      }
    }
    Exit.setExitProcedure((status, message) -> exit());
    var threads = new ArrayList<Thread>();
    for (int i = 2; i < args.length; i++) {
      var history = new Histories(i);
      histories.add(history);
      String file = args[i];
      threads.add(Drill.background(() -> history.play(file)));
    }
    for (Thread thread : threads) {
      thread.join();
    }
    System.exit(0);
  }

  /** Ends only the herder that calls it. Its thread is named after its flow. */
  static void exit() {
    String thread = Thread.currentThread().getName();
    for (Histories history : histories) {
      history.hasExited |= thread.contains("-" + history.flow.source() + "-")
          || thread.contains(">" + history.flow.source() + "-");
    }
    throw new IllegalStateException(thread + " exits");
  }

  void play(String file) throws Exception {
    for (String line : Files.readAllLines(Path.of(file))) {
      System.err.println(java.time.LocalTime.now() + " " + flow + " " + line);
      run(WORD.matcher(line).results().map(MatchResult::group).toList());
    }
    if (recorded.isEmpty()) {
      recorded.add(read(sites.get(1), own("A.orders")) + "; " + task());
    }
    Files.write(Path.of(file.replace(".history", ".recorded")), recorded);
    stop();
  }

  void run(List<String> words) throws Exception {
    var options = new TreeMap<String, String>();
    for (String word : words) {
      String[] pair = word.split("=", 2);
      if (pair.length == 2) {
        options.put(pair[0], pair[1].replaceAll("[() ]", ""));
      }
    }
    var settings = new TreeMap<>(options);
    settings.keySet().removeIf(key -> !key.contains("."));
    Site site = sites.get(Integer.parseInt(options.getOrDefault("on", "1")) - 1);
    String topic = own(words.get(1));
    switch (words.get(0)) {
      case "#", "cluster" -> { }
      case "topic" -> site.admin.createTopics(
          List.of(new NewTopic(topic, 1, (short) 1).configs(settings))).all().get();
      case "delete-topic" -> site.admin.deleteTopics(List.of(topic)).all().get();
      case "alter" -> site.admin.incrementalAlterConfigs(Map.of(
          new ConfigResource(ConfigResource.Type.TOPIC, topic),
          settings.entrySet().stream().map(s -> new AlterConfigOp(
              new ConfigEntry(s.getKey(), s.getValue()), AlterConfigOp.OpType.SET)).toList()))
          .all().get();
      case "producer" -> {
        settings.put("bootstrap.servers", site.address);
        producer = new KafkaProducer<>(new HashMap<String, Object>(settings),
            new StringSerializer(), new StringSerializer());
      }
      case "produce" -> produce(own(words.get(2)), options);
      case "mirrormaker" -> {
        configure(options.get("topics"), settings);
        start();
      }
      case "outage" -> {
        if (words.get(1).equals("begin")) {
          site.kill();
        } else {
          site.start();
        }
      }
      case "close" -> stop();
      case "restart" -> start();
      case "wait" -> Thread.sleep(Drill.millis(words.get(1)));
      case "consume" -> recorded.add(read(site, own(words.get(2))) + "; " + task());
      default -> throw new IllegalArgumentException("unknown command " + words.get(0));
    }
  }

  String own(String topic) {
    return aliased(topic) + number;
  }

  String aliased(String name) {
    return name.replaceAll("\\b[AB]\\b", "$0" + number);
  }

  void produce(String topic, Map<String, String> options) throws Exception {
    String records = options.containsKey("records") ? options.get("records")
        : options.get("key") + "=" + "x".repeat(Integer.parseInt(options.get("size")));
    long hours = Long.parseLong(options.getOrDefault("timestamps", "0h").replace("h", ""));
    for (String record : records.split(",")) {
      String[] pair = record.split("=");
      long timestamp = System.currentTimeMillis() + Duration.ofHours(hours).toMillis();
      producer.send(new ProducerRecord<>(topic, 0, timestamp, pair[0], pair[1])).get();
    }
  }

  void configure(String topics, Map<String, String> settings) {
    var all = new TreeMap<>(Map.of(
        "A.bootstrap.servers", sites.get(0).address, "B.bootstrap.servers", sites.get(1).address,
        "A->B.enabled", "true", "replication.factor", "1", "emit.heartbeats.enabled", "false",
        "offset.storage.partitions", "1", "status.storage.partitions", "1"));
    for (String topic : List.of("checkpoints", "heartbeats", "offset-syncs")) {
      all.put(topic + ".topic.replication.factor", "1");
    }
    for (String worker : List.of("A.", "B.")) {
      all.put(worker + "plugin.discovery", "service_load");
      all.put(worker + "scheduled.rebalance.max.delay.ms", "0");
      for (String topic : List.of("offset", "status", "config")) {
        all.put(worker + topic + ".storage.replication.factor", "1");
      }
    }
    all.putAll(settings);
    all.forEach((key, value) -> properties.put(aliased(key), value));
    properties.put("clusters", aliased("A,B"));
    properties.put("topics", own(topics));
  }

  /**
   * Returns once the source task has a state. After a restart, that can be its last one. During an
   * outage it returns at once.
   */
  void start() throws Exception {
    maker = null;
    hasExited = false;
    Drill.background(this::launch);
    if (sites.stream().anyMatch(site -> !site.process.isAlive())) {
      return;
    }
    for (int tries = 0; !task().matches("RUNNING|FAILED.*|EXITED"); tries++) {
      if (tries == 300) {
        throw new IllegalStateException("no task in " + flow);
      }
      Thread.sleep(1000);
    }
  }

  /** Does what MirrorMaker.main does without --clusters. */
  void launch() {
    try {
      var launched = new MirrorMaker(properties);
      launched.start();
      maker = launched;
    } catch (ConnectException fatal) {
      System.err.println(java.time.LocalTime.now() + " " + flow + " " + fatal);
      hasExited = true;
    }
  }

  void stop() {
    if (!hasExited) {
      maker.stop();
      maker.awaitStop();
    }
  }

  /** The state of the source task, with the innermost exception of a failed one. */
  String task() {
    if (hasExited || maker == null) {
      return hasExited ? "EXITED" : "UNASSIGNED";
    }
    try {
      for (var task : maker.connectorStatus(flow, "MirrorSourceConnector").tasks()) {
        return task.state() + EXCEPTION.matcher(Objects.toString(task.trace(), "")).results()
            .map(found -> " " + found.group(1)).reduce("", (outer, inner) -> inner);
      }
    } catch (NotFoundException notStarted) {
      // The connector has no state yet.
    }
    return "UNASSIGNED";
  }

  static String read(Site site, String topic) throws Exception {
    if (!site.admin.listTopics().names().get().contains(topic)) {
      return "no copy";
    }
    var records = new StringJoiner(" ");
    var partition = new TopicPartition(topic, 0);
    try (var consumer = new KafkaConsumer<>(
        Map.<String, Object>of("bootstrap.servers", site.address, "auto.offset.reset", "earliest"),
        new StringDeserializer(), new StringDeserializer())) {
      consumer.assign(List.of(partition));
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      while (consumer.position(partition) < end) {
        consumer.poll(Duration.ofMillis(200)).forEach(r -> records.add(r.key() + "@" + r.offset()));
      }
    }
    return records.toString();
  }
}
