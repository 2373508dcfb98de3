import java.nio.file.*;
import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.consumer.internals.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.errors.FencedInstanceIdException;
import org.apache.kafka.common.errors.GroupIdNotFoundException;
import org.apache.kafka.common.serialization.*;

/** Runs a scenario against real Kafka and rewrites its observations. See README.md. */
public class Recorder {
  static final int PORT = Integer.getInteger("port", 29470); // the controller; brokers follow it
  static final String BOOTSTRAP = "127.0.0.1:" + (PORT + 1) + ",127.0.0.1:" + (PORT + 2);
  static final String DEFAULT_FIELDS = "state epoch epochs sizes assigned records failed committed";
  static final List<Process> brokers = new ArrayList<>();
  static Admin admin;

  final Path file;
  final String name; // of both the topic and the group
  final long started = System.currentTimeMillis();
  final List<String> output = Collections.synchronizedList(new ArrayList<>());
  final Map<String, Member> members = new TreeMap<>();
  final AtomicInteger records = new AtomicInteger(), assigned = new AtomicInteger();
  volatile int generation; // the latest that a classic member was given
  KafkaProducer<String, String> producer;

  Recorder(Path file) {
    this.file = file;
    name = file.getFileName().toString().replace(".rec", "");
  }

  public static void main(String[] files) throws Exception {
    Runtime.getRuntime().addShutdownHook(
        new Thread(() -> brokers.forEach(Process::destroyForcibly)));
    try {
      Path dir = Files.createTempDirectory("kafka-groups");
      Set<List<String>> configs = new HashSet<>();
      for (String f : files) {
        configs.add(Files.readAllLines(Path.of(f)).stream().filter(l -> l.startsWith("cluster "))
            .flatMap(l -> Arrays.stream(l.split(" ")).skip(2)).toList());
      }
      if (configs.size() != 1) throw new IllegalArgumentException("different clusters: " + configs);
      for (int id = 1; id <= 2; id++) startBroker(dir, id, configs.iterator().next());
      admin = Admin.create(
          Map.of("bootstrap.servers", BOOTSTRAP, "default.api.timeout.ms", "240000"));
      while (admin.describeCluster().nodes().get().size() < 2) Thread.sleep(500);
      admin.createTopics(List.of(new NewTopic("__consumer_offsets", Map.of(0, List.of(1, 2)))
          .configs(Map.of("cleanup.policy", "compact")))).all().get();
      warmUp();
      List<Callable<Path>> healthy = new ArrayList<>(), destructive = new ArrayList<>();
      for (String f : files) {
        boolean kills = Files.readString(Path.of(f)).contains("\nkill ");
        (kills ? destructive : healthy).add(() -> new Recorder(Path.of(f)).record());
      }
      for (var phase : List.of(healthy, destructive)) {
        for (var done : Executors.newCachedThreadPool().invokeAll(phase)) {
          System.out.println(done.get());
        }
      }
    } catch (Exception e) {
      e.printStackTrace();
      System.exit(1);
    }
    System.exit(0);
  }

  /** Loads the classes of both protocols, so that the scenarios' first joins are not late. */
  static void warmUp() throws Exception {
    for (String protocol : List.of("classic", "consumer")) {
      Recorder r = new Recorder(Path.of("warm-up-" + protocol));
      for (String line : List.of("topic t partitions=2", "producer p", "produce p t count=1",
          "consumer a t auto.offset.reset=earliest group.protocol=" + protocol)) {
        r.run(line.split(" "));
      }
      while (r.records.get() == 0) Thread.sleep(200);
      r.observe("observe");
      r.run("close a".split(" "));
    }
  }

  static void startBroker(Path dir, int id, List<String> configs) throws Exception {
    Path config = Files.write(dir.resolve(id + ".properties"), List.of(
        "node.id=" + id, "log.dirs=" + dir.resolve("b" + id),
        "process.roles=broker" + (id == 2 ? ",controller" : ""),
        "listeners=PLAINTEXT://127.0.0.1:" + (PORT + id) + (id == 2 ? ",C://127.0.0.1:" + PORT : ""),
        "controller.quorum.voters=2@127.0.0.1:" + PORT, "controller.listener.names=C",
        "listener.security.protocol.map=C:PLAINTEXT,PLAINTEXT:PLAINTEXT",
        "offsets.topic.num.partitions=1", "transaction.state.log.num.partitions=1",
        "transaction.state.log.replication.factor=2", "log.cleaner.dedupe.buffer.size=4194304"));
    Files.write(config, configs, StandardOpenOption.APPEND);
    kafka.tools.StorageTool.execute(new String[] {
        "format", "-t", "aGlnaHdhdGVyLWdyb3Vwcw", "-c", config.toString()}, System.out);
    brokers.add(new ProcessBuilder("java", "-Xmx500m", "-XX:TieredStopAtLevel=1",
        "-XX:+UseSerialGC", "-cp", System.getProperty("java.class.path"), "kafka.Kafka",
        config.toString()).inheritIO().start());
  }

  Path record() throws Exception {
    for (String line : Files.readAllLines(file)) {
      if (line.startsWith("@")) continue;
      if (line.startsWith("observe")) {
        output.add(observe(line));
      } else {
        output.add(line);
        if (!line.startsWith("#")) run(line.split(" "));
      }
    }
    Files.write(file, List.copyOf(output));
    for (Member m : members.values()) m.running = false;
    return file;
  }

  @SuppressWarnings("removal")
  void run(String[] words) throws Exception {
    Map<String, String> args = new HashMap<>();
    for (String w : words) if (w.contains("=")) args.put(w.split("=")[0], w.split("=")[1]);
    Map<String, Object> config = new HashMap<>(args);
    config.put("bootstrap.servers", BOOTSTRAP);
    java.util.function.Function<String, Integer> number =
        key -> args.containsKey(key) ? Integer.valueOf(args.get(key)) : null;
    Member m = members.get(words[1]);
    switch (words[0]) {
      case "cluster" -> { }
      case "topic" -> {
        Map<Integer, List<Integer>> replicas = new HashMap<>();
        for (int p = 0; p < number.apply("partitions"); p++) replicas.put(p, List.of(1 + p % 2));
        admin.createTopics(List.of(new NewTopic(name, replicas))).all().get();
        Thread.sleep(8000);
      }
      case "alter" -> admin.createPartitions(
          Map.of(name, NewPartitions.increaseTo(number.apply("partitions")))).all().get();
      case "delete-records" -> admin.deleteRecords(Map.of(new TopicPartition(name, 0),
          RecordsToDelete.beforeOffset(number.apply("before")))).all().get();
      case "producer" ->
          producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
      case "produce" -> {
        for (int i = 0; i < number.apply("count"); i++) {
          String key = args.getOrDefault("key", "k").formatted(i);
          producer.send(new ProducerRecord<>(name, number.apply("partition"), key, "v")).get();
        }
      }
      case "txn" -> Map.<String, Runnable>of("init", producer::initTransactions,
          "begin", producer::beginTransaction, "commit", producer::commitTransaction,
          "abort", producer::abortTransaction).get(words[2]).run();
      case "consumer" -> members.put(words[1], new Member(words[1], config));
      case "restart" -> {
        if (m.running) run(new String[] {"close", words[1]});
        m.config.putAll(config);
        members.put(words[1], new Member(words[1], m.config));
      }
      case "commit" -> m.call(() -> m.client.commitSync());
      case "close" -> m.call(() -> { m.client.close(); m.running = false; });
      case "crash" -> m.call(() -> { m.heartbeatThread().suspend(); m.running = false; });
      case "poll" -> m.call(() -> m.control(words[2]));
      case "kill" -> brokers.get(words[1].charAt(1) - '1').destroyForcibly();
      case "wait" -> Thread.sleep(1000L * Integer.parseInt(words[1].replace("s", "")));
      default -> throw new IllegalArgumentException(words[0]);
    }
  }

  /** Fills in the fields that a line names, with or without their earlier values. */
  String observe(String line) throws Exception {
    Map<String, Object> seen = new HashMap<>(Map.of("state", "Dead"));
    try {
      var group = admin.describeConsumerGroups(List.of(name)).all().get().get(name);
      seen.put("state", group.groupState());
      seen.put("epoch", group.groupEpoch().orElse(generation));
      seen.put("epochs",
          group.members().stream().flatMap(m -> m.memberEpoch().stream()).sorted().toList());
      seen.put("sizes", group.members().stream()
          .map(m -> m.assignment().topicPartitions().size()).sorted().toList());
    } catch (ExecutionException e) {
      if (!(e.getCause() instanceof GroupIdNotFoundException)) throw e;
    }
    Map<Integer, Long> committed = new TreeMap<>();
    admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata().get()
        .forEach((tp, o) -> committed.put(tp.partition(), o.offset()));
    seen.putAll(Map.of("assigned", assigned, "records", records, "committed", committed.entrySet(),
        "failed", members.values().stream().filter(m -> m.running && m.failed).count(),
        "owned", members.values().stream().filter(m -> m.running).map(m -> m.owned.size())
            .sorted().toList()));
    String fields = line.substring("observe".length()).replaceAll("=(\\[.*?]|\\S*)", "").trim();
    String text = "observe";
    for (String f : (fields.isEmpty() ? DEFAULT_FIELDS : fields).split(" ")) {
      text += " " + f + "=" + seen.get(f);
    }
    return text.replace(",", "");
  }

  static Object field(Object of, Class<?> type, String name) {
    try {
      var field = type.getDeclaredField(name);
      field.setAccessible(true);
      return field.get(of);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException(e);
    }
  }

  class Member extends Thread implements ConsumerRebalanceListener {
    final KafkaConsumer<String, String> client;
    final Map<String, Object> config;
    final Set<TopicPartition> owned = ConcurrentHashMap.newKeySet();
    final BlockingQueue<Runnable> calls = new LinkedBlockingQueue<>();
    volatile boolean running = true, hung, failed;

    Member(String id, Map<String, Object> config) {
      super(id);
      this.config = config;
      config.putAll(Map.of("group.id", name, "client.id", id + "-" + name));
      config.putIfAbsent("group.protocol", "consumer");
      client = new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
      client.subscribe(List.of(name), this);
      start();
    }

    Thread heartbeatThread() {
      Object consumer = field(client, KafkaConsumer.class, "delegate");
      if (consumer instanceof ClassicKafkaConsumer) {
        return (Thread) field(field(consumer, ClassicKafkaConsumer.class, "coordinator"),
            AbstractCoordinator.class, "heartbeatThread");
      }
      Object handler = field(consumer, AsyncKafkaConsumer.class, "applicationEventHandler");
      return (Thread) field(handler, handler.getClass(), "networkThread");
    }

    void call(Runnable action) throws Exception {
      CompletableFuture.runAsync(action, calls::add).get();
    }

    void control(String action) {
      hung = action.equals("hang");
      if (action.equals("pause")) client.pause(client.assignment());
      if (action.equals("resume")) client.resume(client.assignment());
      if (action.equals("rewind")) client.seekToBeginning(client.assignment());
    }

    public void run() {
      long perRecord =
          1000L * Integer.parseInt(config.getOrDefault("processing", "0s").toString().replace("s", ""));
      long nextPoll = 0;
      while (running) {
        try {
          Runnable call = calls.poll(nextPoll - System.currentTimeMillis(), TimeUnit.MILLISECONDS);
          if (call != null) {
            call.run();
            continue;
          }
          nextPoll = System.currentTimeMillis() + 250;
          int count = hung ? 0 : client.poll(Duration.ofMillis(250)).count();
          if (count * perRecord > 0) {
            nextPoll = System.currentTimeMillis() + count * perRecord;
            note("polled " + count, List.of());
          }
          records.addAndGet(count);
          if (count > 0) failed = false;
        } catch (InterruptedException | KafkaException e) {
          if (!failed) note(e.getClass().getSimpleName(), List.of());
          failed = true;
          hung |= e instanceof FencedInstanceIdException; // another poll would fence the new member
        }
      }
    }

    void note(String what, Collection<TopicPartition> partitions) {
      output.add("@%d %s %s %s".formatted(System.currentTimeMillis() - started, getName(), what,
          partitions.stream().map(TopicPartition::partition).sorted().toList()));
    }

    public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
      assigned.addAndGet(partitions.size());
      owned.addAll(partitions);
      generation = Math.max(generation, client.groupMetadata().generationId());
      note("assigned", partitions);
    }

    public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
      owned.removeAll(partitions);
      note("revoked", partitions);
    }

    public void onPartitionsLost(Collection<TopicPartition> partitions) {
      owned.removeAll(partitions);
      note("lost", partitions);
    }
  }
}
