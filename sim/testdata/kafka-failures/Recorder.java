import java.io.*;
import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.stream.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;

/** Records the files of this directory on Kafka processes that it starts itself; see README.md. */
public class Recorder {
  static final String SETTINGS = "broker.session.timeout.ms=12000 broker.heartbeat.interval.ms=1000"
      + " replica.lag.time.max.ms=8000 offsets.topic.num.partitions=1";
  static final Map<Integer, Process> processes = new ConcurrentHashMap<>();
  static Path dir;
  static int basePort;
  static List<Integer> controllers;
  static List<String> racks;
  static PrintWriter out;
  static String topic;
  static boolean freeze;
  static List<String> chosen;

  public static void main(String[] args) throws Exception {
    dir = Files.createTempDirectory(Path.of("."), "kafka").toAbsolutePath();
    basePort = Integer.parseInt(args[1]);
    chosen = List.of(args).subList(2, args.length);
    Runtime.getRuntime().addShutdownHook(
        new Thread(() -> processes.values().forEach(Process::destroyForcibly)));
    try {
      if (args[0].equals("quorum")) quorum(); else placement();
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  static void quorum() throws Exception {
    boot(List.of(101, 102, 103), List.of("", "", ""));
    history("follower-killed", "observe", "quorum down", "wait 20s", "observe", "kill b3",
        "wait 20s", "observe", "quorum up", "wait 30s", "observe", "start b3", "wait 40s", "observe");
    history("leader-killed", "quorum down", "kill b1", "wait 25s", "observe", "quorum up",
        "wait 5s", "leaders", "wait 20s", "observe", "start b1", "wait 40s", "observe");
    history("registration-times-out", "stop b3", "wait 5s", "quorum down", "start b3", "wait 100s",
        "observe", "quorum up", "wait 20s", "observe", "start b3", "wait 40s", "observe");
    freeze = true; // restarting controllers can take longer than the brokers wait
    history("broker-starts", "stop b3", "wait 5s", "quorum down", "start b3", "wait 30s", "observe",
        "quorum up", "wait 40s", "observe");
    history("shutdown-waits", "quorum down", "wait 5s", "term b1", "wait 20s", "observe",
        "quorum up", "wait 30s", "observe");
  }

  static void history(String name, String... commands) throws Exception {
    if (!chosen.isEmpty() && !chosen.contains(name)) return;
    out = new PrintWriter(new FileWriter(name + ".rec"), true);
    topic = name;
    try (Admin admin = admin(60000)) {
      admin.createTopics(List.of(new NewTopic(topic, Map.of(0, List.of(1, 2, 3)))
          .configs(Map.of("min.insync.replicas", "2")))).all().get();
    }
    Thread.sleep(3000);
    for (int i = 0; i < 5 && !commits(); i++) Thread.sleep(1000); // creates __consumer_offsets
    out.println("cluster brokers=3 " + SETTINGS);
    out.println("topic t assignment=(b1:b2:b3) min.insync.replicas=2");
    for (String command : commands) run(command);
  }

  static void run(String command) throws Exception {
    String[] words = command.split(" ");
    int broker = words.length > 1 && words[1].startsWith("b") ? words[1].charAt(1) - '0' : 0;
    long began = System.currentTimeMillis();
    switch (words[0]) {
      case "observe" -> command = observe();
      case "leaders" -> command = "observe " + leaders();
      case "wait" -> Thread.sleep(1000L * Integer.parseInt(words[1].replace("s", "")));
      case "kill" -> processes.get(broker).destroyForcibly().waitFor();
      case "term" -> processes.get(broker).destroy();
      case "stop" -> { processes.get(broker).destroy(); processes.get(broker).waitFor(); }
      case "start" -> {
        long before = logged(List.of(broker), "Kafka Server started");
        start(broker);
        boolean majority = !freeze && controllers.stream().allMatch(id -> processes.get(id).isAlive());
        while (majority && logged(List.of(broker), "Kafka Server started") == before) Thread.sleep(200);
      }
      case "quorum" -> { if (words[1].equals("down")) loseMajority(); else regainMajority(); }
      default -> throw new IllegalArgumentException(command);
    }
    if (command.equals("quorum up")) out.println("wait " + (System.currentTimeMillis() - began) + "ms");
    out.println(command);
    System.out.println(java.time.LocalTime.now() + " " + command);
  }

  /** Kills or freezes two controllers, including the active one. */
  static void loseMajority() throws Exception {
    int active;
    try (Admin admin = admin(30000)) {
      active = admin.describeMetadataQuorum().quorumInfo().get().leaderId();
    }
    for (int id : List.of(active, active == 101 ? 102 : 101)) {
      if (freeze) signal("-STOP", id); else processes.get(id).destroyForcibly().waitFor();
    }
  }

  static void signal(String name, int id) throws Exception {
    new ProcessBuilder("kill", name, "" + processes.get(id).pid()).start().waitFor();
  }

  /** Brings them back, and returns when one has become the active controller. */
  static void regainMajority() throws Exception {
    long before = logged(controllers, "Becoming the active controller");
    for (int id : controllers) if (processes.get(id).isAlive()) signal("-CONT", id); else start(id);
    while (logged(controllers, "Becoming the active controller") == before) Thread.sleep(200);
  }

  static long logged(List<Integer> nodes, String message) throws IOException {
    long n = 0;
    for (int id : nodes)
      n += Files.readAllLines(dir.resolve(id + ".log")).stream()
          .filter(l -> l.contains(message)).count();
    return n;
  }

  static String leaders() throws Exception {
    try (Admin admin = admin(30000)) {
      TopicPartitionInfo p =
          admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions().get(0);
      return "leader=" + (p.leader() == null ? 0 : p.leader().id()) + " isr="
          + join(p.isr().stream().map(Node::id).sorted(), ",");
    }
  }

  static String observe() throws Exception {
    String text = "observe " + leaders() + " running="
        + join(Stream.of(1, 2, 3).filter(id -> processes.get(id).isAlive()), ",");
    long offset = write("1");
    text += " acks1=" + (offset >= 0) + " readable=" + (offset >= 0 && reads(offset));
    return text + " acksAll=" + (write("all") >= 0) + " admin=" + createsTopic();
  }

  static long write(String acks) {
    Properties p = client(6000);
    p.putAll(Map.of("acks", acks, "enable.idempotence", "false", "retries", "0", "linger.ms", "0",
        "max.block.ms", "6000", "delivery.timeout.ms", "6000"));
    var serializer = new org.apache.kafka.common.serialization.StringSerializer();
    try (var producer = new KafkaProducer<>(p, serializer, serializer)) {
      return producer.send(new ProducerRecord<>(topic, "v")).get().offset();
    } catch (Exception e) {
      out.println("# acks=" + acks + ": " + e.getCause().getClass().getSimpleName());
      return -1;
    }
  }

  static KafkaConsumer<String, String> consumer() {
    Properties p = client(6000);
    p.putAll(Map.of("group.id", "g", "enable.auto.commit", "false"));
    var deserializer = new org.apache.kafka.common.serialization.StringDeserializer();
    return new KafkaConsumer<>(p, deserializer, deserializer);
  }

  static boolean reads(long offset) {
    try (var consumer = consumer()) {
      consumer.assign(List.of(new TopicPartition(topic, 0)));
      consumer.seek(new TopicPartition(topic, 0), offset);
      return !consumer.poll(Duration.ofSeconds(5)).isEmpty();
    }
  }

  static boolean commits() {
    try (var consumer = consumer()) {
      consumer.commitSync(Map.of(new TopicPartition(topic, 0), new OffsetAndMetadata(0)));
      return true;
    } catch (KafkaException e) {
      return false;
    }
  }

  static boolean createsTopic() throws InterruptedException {
    try (Admin admin = admin(6000)) {
      admin.createTopics(List.of(new NewTopic("probe-" + System.nanoTime(), 1, (short) 1))).all().get();
      return true;
    } catch (ExecutionException e) {
      out.println("# createTopics: " + e.getCause().getClass().getSimpleName());
      return false;
    }
  }

  static void placement() throws Exception {
    boot(List.of(101), List.of("a", "b", "c", "a", "b", "c"));
    out = new PrintWriter(new FileWriter("placement.out"), true);
    out.println("cluster brokers=6 racks=(a, b, c)");
    try (Admin admin = admin(60000)) {
      place(admin, 1, 2, 3, 4, 6);
      run("zone c down", 3, 6);
      place(admin, 2, 3, 4);
      admin.unregisterBroker(6).all().get();
      out.println("# Broker 6 was unregistered.\ncluster brokers=5 racks=(a, b, c)");
      start(3);
      while (admin.describeCluster().nodes().get().size() < 5) Thread.sleep(500);
      place(admin, 2, 3, 4, 5);
      try {
        place(admin, 6);
      } catch (ExecutionException e) {
        out.println("# " + e.getCause());
      }
    }
  }

  static void run(String command, int... killed) throws Exception {
    for (int id : killed) processes.get(id).destroyForcibly().waitFor();
    Thread.sleep(20000);
    out.println(command + "\nwait 20s");
  }

  /** Creates a topic of 6 partitions for each replication factor, and adds 6 more. */
  static void place(Admin admin, int... factors) throws Exception {
    for (int factor : factors) {
      String name = "t" + System.nanoTime();
      admin.createTopics(List.of(new NewTopic(name, 6, (short) factor))).all().get();
      admin.createPartitions(Map.of(name, NewPartitions.increaseTo(12))).all().get();
      Thread.sleep(4000);
      var partitions = admin.describeTopics(List.of(name)).allTopicNames().get().get(name).partitions();
      out.println("placed " + join(
          partitions.stream().map(p -> join(p.replicas().stream().map(Node::id), ":")), " "));
    }
  }

  static String join(Stream<?> values, String separator) {
    return values.map(String::valueOf).collect(Collectors.joining(separator));
  }

  static Properties client(int timeout) {
    Properties p = new Properties();
    p.put("bootstrap.servers", "127.0.0.1:" + (basePort + 2)); // broker 2 is never stopped
    p.put("request.timeout.ms", "4000");
    p.put("default.api.timeout.ms", "" + timeout);
    return p;
  }

  static Admin admin(int timeout) { return Admin.create(client(timeout)); }

  static void boot(List<Integer> controllerIds, List<String> brokerRacks) throws Exception {
    controllers = controllerIds;
    racks = brokerRacks;
    Files.writeString(dir.resolve("log4j2.properties"), String.join("\n", "appender.f.type=File",
        "appender.f.name=F", "appender.f.fileName=${sys:log}", "appender.f.layout.type=PatternLayout",
        "appender.f.layout.pattern=%d %p %m%n", "rootLogger.level=info",
        "rootLogger.appenderRef.f.ref=F"));
    List<Integer> ids = new ArrayList<>(controllers);
    for (int id = 1; id <= racks.size(); id++) ids.add(id);
    String cluster = Uuid.randomUuid().toString();
    for (int id : ids) {
      Path file = Files.writeString(dir.resolve(id + ".properties"), properties(id));
      kafka.tools.StorageTool.execute(
          new String[] {"format", "--cluster-id=" + cluster, "-c", file.toString()}, System.out);
    }
    for (int id : ids) start(id);
    try (Admin admin = admin(240000)) {
      while (admin.describeCluster().nodes().get().size() < racks.size()) Thread.sleep(500);
    }
  }

  static String properties(int id) {
    boolean controller = controllers.contains(id);
    String text = String.join("\n", "node.id=" + id, "log.dirs=" + dir.resolve("data" + id),
        "process.roles=" + (controller ? "controller" : "broker"),
        "listeners=" + (controller ? "CONTROLLER" : "PLAINTEXT") + "://127.0.0.1:" + (basePort + id),
        "controller.listener.names=CONTROLLER",
        "listener.security.protocol.map=CONTROLLER:PLAINTEXT,PLAINTEXT:PLAINTEXT",
        "controller.quorum.voters="
            + join(controllers.stream().map(c -> c + "@127.0.0.1:" + (basePort + c)), ","),
        "auto.leader.rebalance.enable=false", "log.cleaner.dedupe.buffer.size=4194304",
        SETTINGS.replace(' ', '\n'));
    return controller || racks.get(id - 1).isEmpty() ? text : text + "\nbroker.rack=" + racks.get(id - 1);
  }

  static void start(int id) throws IOException {
    processes.put(id, new ProcessBuilder("java", "-Xmx512m", "-XX:+UseSerialGC",
        "-XX:TieredStopAtLevel=1", "-Dlog4j2.configurationFile=" + dir.resolve("log4j2.properties"),
        "-Dlog=" + dir.resolve(id + ".log"), "-cp", System.getProperty("java.class.path"),
        "kafka.Kafka", dir.resolve(id + ".properties").toString()).redirectErrorStream(true)
        .redirectOutput(dir.resolve(id + ".out").toFile()).start());
  }
}
