import java.nio.file.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import java.util.stream.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.*;
import org.apache.kafka.tools.consumer.group.ConsumerGroupCommand;

/**
 * Plays histories side by side, each on a new cluster with Kafka's defaults, and writes
 * NAME.recorded beside each: Histories EMPTY_DIRECTORY FIRST_PORT NAME.history...
 */
public class Histories {
  /** If all clusters create __consumer_offsets at once, a first join outlasts a history's wait. */
  static final Duration STAGGER = Duration.ofSeconds(15);

  /** Even an idle cluster takes nearly a tenth of a core. */
  static final int AT_ONCE = Integer.getInteger("clusters", 8);

  final Path file;
  final List<String> lines;
  final Nodes nodes;
  final Map<String, Sender> senders = new HashMap<>();
  final Map<String, Member> members = new HashMap<>();
  final Map<String, KafkaConsumer<String, String>> readers = new HashMap<>();
  final Set<String> groups = new TreeSet<>();

  /** The topics with an assignment. Kafka places the others at random. */
  final Set<String> assigned = new TreeSet<>();

  final List<String> sentKeys = new ArrayList<>();

  /** The lines to write. That of a send is known only at the end. */
  final List<Supplier<String>> recorded = new ArrayList<>();

  final Map<String, Queue<String>> got = new TreeMap<>();
  final Queue<String> thrown = new ConcurrentLinkedQueue<>();

  List<String> splitOff = List.of();
  Instant began;

  Histories(Path file, Path directory, int firstPort) throws Exception {
    this.file = file;
    lines = new ArrayList<>(Files.readAllLines(file));
    lines.removeIf(text -> text.startsWith("#"));
    var cluster = new Line(lines.removeFirst());
    nodes = new Nodes(directory.resolve(file.getFileName()), firstPort,
        Integer.parseInt(cluster.take("brokers").orElseThrow()), cluster.takeSettings(),
        broker -> lines.contains("kill " + broker) || lines.contains("outage begin"));
    cluster.takeWord();
    cluster.requireAllTaken();
  }

  public static void main(String[] args) throws Exception {
    var results = new ExecutorCompletionService<Void>(Executors.newFixedThreadPool(AT_ONCE));
    for (int i = 2; i < args.length; i++) {
      Path file = Path.of(args[i]);
      int firstPort = Integer.parseInt(args[1]) + Nodes.PORTS * (i - 2);
      results.submit(() -> {
        var history = new Histories(file, Path.of(args[0]), firstPort);
        history.play();
        history.close();
        return null;
      });
      Thread.sleep(STAGGER);
    }
    int status = 0;
    for (int i = 2; i < args.length; i++) {
      try {
        results.take().get();
      } catch (ExecutionException e) {
        e.printStackTrace();
        status = 1;
      }
    }
    System.exit(status);
  }

  void play() throws Exception {
    nodes.placeCoordinators();
    began = Instant.now();
    for (String text : lines) {
      log(text);
      var line = new Line(text);
      run(line);
      line.requireAllTaken();
    }
    var text = new ArrayList<>(recorded.stream().map(Supplier::get).toList());
    text.addAll(thrown);
    got.forEach((name, keys) -> text.add(name + " got:" + inOrderOfSends(keys)));
    for (String group : groups) {
      text.add(committed(group));
    }
    text.add("topics:" + topics());
    Files.write(Path.of(file.toString().replace(".history", ".recorded")), text);
    log("recorded");
  }

  void close() throws Exception {
    members.values().forEach(Member::abandon);
    readers.values().forEach(KafkaConsumer::close);
    senders.values().forEach(Sender::abandon);
    nodes.close();
  }

  void log(String text) {
    System.err.printf("%s %6.1f %s%n", file.getFileName(),
        Duration.between(began, Instant.now()).toMillis() / 1000.0, text);
  }

  void record(String text) {
    recorded.add(() -> text);
  }

  void run(Line line) throws Exception {
    String verb = line.takeWord();
    boolean isBrief = verb.equals("wait") && line.takeFlag("brief");
    String name = line.hasWord() ? line.takeWord() : "";
    switch (verb) {
      case "topic" -> nodes.admin(a -> a.createTopics(List.of(newTopic(name, line))).all());
      case "alter" -> alter(name, line);
      case "delete-topic" -> adminCall(a -> a.deleteTopics(List.of(name)).all());
      case "delete-records" -> adminCall(a -> a.deleteRecords(Map.of(partition(name, line),
          RecordsToDelete.beforeOffset(Long.parseLong(line.take("before").orElseThrow())))).all());
      case "add-broker" -> nodes.addBroker();
      case "stop" -> nodes.stop(name);
      case "kill" -> nodes.kill(name);
      case "start" -> start(name, line.takeFlag("async"));
      case "outage", "quorum" -> switchNodes(verb + " " + name);
      case "cut", "heal" -> setLinks(verb, List.of(name), List.of(line.takeWord()));
      case "network" -> setLinks(name, List.of(line.takeWord()),
          line.hasWord() ? List.of(line.takeWord()) : everyone());
      case "split" -> split(line.takeList("brokers").orElseThrow());
      case "producer" -> senders.put(name, new Sender(config(name, line)));
      case "send" -> send(senders.get(name), line);
      case "produce" -> send(senders.get(name), line).forEach(CompletableFuture::join);
      case "txn" -> call(name, transactionCall(senders.get(name).producer, line));
      case "consumer" -> addMember(name, line);
      case "close" -> members.get(name).close();
      case "poll" -> members.get(name).control(line.takeWord());
      case "processing-time" -> members.get(name).processing = Line.duration(line.takeWord());
      case "crash" -> crash(name);
      case "restart" -> restart(name);
      case "consume" -> consume(name, line);
      case "commit" -> call(name, readers.get(name)::commitSync);
      case "reset-offsets" -> resetOffsets(name, line);
      case "wait" -> {
        Thread.sleep(Line.duration(name));
        if (!isBrief) {
          recordLeaders();
        }
      }
      default -> throw new IllegalArgumentException("unknown command " + verb);
    }
  }

  void start(String broker, boolean isAsync) throws Exception {
    var startup = nodes.start(broker).thenRun(() -> log(broker + " has started"));
    if (!isAsync) {
      startup.join();
    }
  }

  void switchNodes(String command) throws Exception {
    switch (command) {
      case "outage begin" -> nodes.killBrokers();
      case "outage end" -> nodes.startBrokers();
      case "quorum down" -> nodes.stop(Nodes.CONTROLLER);
      case "quorum up" -> nodes.start(Nodes.CONTROLLER).join();
      default -> throw new IllegalArgumentException("unknown command " + command);
    }
  }

  /** The nodes and the clients whose links can be cut. */
  List<String> everyone() {
    return Stream.of(List.of(Nodes.CONTROLLER), nodes.brokers, senders.keySet(), members.keySet())
        .flatMap(Collection::stream).toList();
  }

  void setLinks(String action, List<String> near, List<String> far) {
    if (!everyone().containsAll(near) || !everyone().containsAll(far)) {
      throw new IllegalArgumentException("no link between " + near + " and " + far);
    }
    BiConsumer<String, String> set = switch (action) {
      case "cut" -> nodes.network::cut;
      case "heal" -> nodes.network::heal;
      default -> throw new IllegalArgumentException("unknown action " + action);
    };
    near.forEach(a -> far.stream().filter(b -> !near.contains(b)).forEach(b -> set.accept(a, b)));
  }

  /** Replaces the split, if there is one. Clients reach both sides. */
  void split(List<String> brokers) {
    var cluster = Stream.concat(Stream.of(Nodes.CONTROLLER), nodes.brokers.stream()).toList();
    setLinks("heal", splitOff, cluster);
    setLinks("cut", brokers, cluster);
    splitOff = brokers;
  }

  void addMember(String name, Line line) {
    var config = consumerConfig(name, line);
    Queue<String> keys = got.get(name);
    members.put(name, new Member(line, config, r -> {
      keys.add(r.key());
      log(name + " got " + r.key());
    }, e -> threw(name, e), partitions -> log(name + " has " + partitions)));
    members.get(name).start();
  }

  void crash(String name) {
    nodes.network.crash(name,
        members.containsKey(name) ? members.get(name)::abandon : senders.get(name)::abandon);
  }

  /** A member that runs is closed first, and a producer crashes. */
  void restart(String name) {
    if (members.containsKey(name)) {
      members.get(name).close();
      members.get(name).start();
    } else {
      crash(name);
      senders.put(name, new Sender(senders.get(name).config));
    }
  }

  static TopicPartition partition(String topic, Line line) {
    return new TopicPartition(topic, Integer.parseInt(line.take("partition").orElse("0")));
  }

  void alter(String topic, Line line) throws InterruptedException {
    var count = line.take("partitions").map(Integer::valueOf).map(NewPartitions::increaseTo);
    if (count.isPresent()) {
      adminCall(a -> a.createPartitions(Map.of(topic, count.get())).all());
    }
    var changes = line.takeSettings().entrySet().stream().map(e ->
        new AlterConfigOp(new ConfigEntry(e.getKey(), e.getValue()), AlterConfigOp.OpType.SET))
        .toList();
    if (!changes.isEmpty()) {
      adminCall(a -> a.incrementalAlterConfigs(
          Map.of(new ConfigResource(ConfigResource.Type.TOPIC, topic), changes)).all());
    }
  }

  NewTopic newTopic(String name, Line line) {
    var assignment = new HashMap<Integer, List<Integer>>();
    line.take("assignment").ifPresent(list -> {
      assigned.add(name);
      for (String replicas : list.replace("b", "").split(",")) {
        assignment.put(assignment.size(),
            Arrays.stream(replicas.split(":")).map(Integer::valueOf).toList());
      }
    });
    var topic = !assignment.isEmpty() ? new NewTopic(name, assignment) : new NewTopic(name,
        line.take("partitions").map(Integer::valueOf), line.take("replicas").map(Short::valueOf));
    return topic.configs(line.takeSettings());
  }

  /** The client ID orders the members of a group. By default it counts all clients of a process. */
  Map<String, Object> config(String name, Line line) {
    var config = new HashMap<String, Object>(line.takeSettings());
    config.put("bootstrap.servers", nodes.bootstrap());
    config.put("client.id", name);
    return config;
  }

  Map<String, Object> consumerConfig(String name, Line line) {
    var config = config(name, line);
    config.put("key.deserializer", StringDeserializer.class);
    config.put("value.deserializer", StringDeserializer.class);
    line.take("group").ifPresent(group -> {
      groups.add(group);
      config.put("group.id", group);
    });
    got.putIfAbsent(name, new ConcurrentLinkedQueue<>());
    return config;
  }

  List<CompletableFuture<String>> send(Sender sender, Line line) {
    String topic = line.takeWord();
    Integer partition = line.take("partition").map(Integer::valueOf).orElse(null);
    var timestamps = line.takeList("timestamps").orElse(List.of()).stream()
        .map(time -> began.plus(Line.duration(time.replace("-", ""))
            .multipliedBy(time.startsWith("-") ? -1 : 1)).toEpochMilli()).iterator();
    List<String> records = line.takeList("records")
        .orElseGet(() -> IntStream.range(0, Integer.parseInt(line.take("count").orElseThrow()))
            .mapToObj((line.take("key").orElseThrow() + "=value")::formatted).toList());
    var results = new ArrayList<CompletableFuture<String>>();
    for (String record : records) {
      String[] pair = record.split("=");
      if (sentKeys.contains(pair[0])) {
        throw new IllegalArgumentException("the key " + pair[0] + " names two records");
      }
      sentKeys.add(pair[0]);
      var result = sender.send(new ProducerRecord<>(topic, partition,
          timestamps.hasNext() ? timestamps.next() : null, pair[0], pair[1]));
      result.thenAccept(told -> log(pair[0] + " told: " + told));
      recorded.add(() -> pair[0] + " told: " + result.getNow("waiting"));
      results.add(result);
    }
    return results;
  }

  Runnable transactionCall(KafkaProducer<String, String> producer, Line line) {
    String action = line.takeWord();
    return switch (action) {
      case "init" -> producer::initTransactions;
      case "begin" -> producer::beginTransaction;
      case "offsets" -> () -> members.get(line.take("of").orElseThrow())
          .withOffsets(producer::sendOffsetsToTransaction);
      case "commit" -> producer::commitTransaction;
      case "abort" -> producer::abortTransaction;
      default -> throw new IllegalArgumentException("unknown action " + action);
    };
  }

  /** A new consumer reads one partition to its end. It stays open for a later commit. */
  void consume(String name, Line line) {
    var config = consumerConfig(name, line);
    line.take("isolation").ifPresent(level -> config.put("isolation.level", level));
    config.putIfAbsent("auto.offset.reset", "earliest");
    config.put("enable.auto.commit", false);
    Optional.ofNullable(readers.get(name)).ifPresent(KafkaConsumer::close);
    var consumer = new KafkaConsumer<String, String>(config);
    readers.put(name, consumer);
    var partition = partition(line.takeWord(), line);
    consumer.assign(List.of(partition));
    call(name, () -> {
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      while (consumer.position(partition) < end) {
        consumer.poll(Duration.ofMillis(500)).forEach(r -> got.get(name).add(r.key()));
      }
    });
  }

  void resetOffsets(String group, Line line) throws Exception {
    var partition = partition(line.takeWord(), line);
    ConsumerGroupCommand.main(new String[] {"--bootstrap-server", nodes.adminBootstrap(),
        "--reset-offsets", "--execute", "--group", group,
        "--topic", partition.topic() + ":" + partition.partition(),
        "--to-offset", line.take("to").orElseThrow()});
    record(committed(group));
  }

  void adminCall(Function<Admin, KafkaFuture<Void>> call) throws InterruptedException {
    try {
      nodes.admin(call);
    } catch (ExecutionException e) {
      threw("admin", e.getCause());
    }
  }

  void call(String name, Runnable call) {
    try {
      call.run();
    } catch (KafkaException e) {
      threw(name, e);
    }
  }

  void threw(String name, Throwable e) {
    log(name + " threw " + e);
    thrown.add(name + " threw: " + e.getClass().getSimpleName());
  }

  void recordLeaders() throws Exception {
    if (nodes.informed().isEmpty()) {
      return;
    }
    for (String name : assigned) {
      record(name + " leaders:" + describe(name).stream()
          .map(p -> p.leader() == null ? " none" : " b" + p.leader().id())
          .collect(Collectors.joining()));
    }
  }

  /** A poll returns several partitions in any order, so the order of arrival is not recorded. */
  String inOrderOfSends(Queue<String> keys) {
    var text = new StringBuilder();
    for (String key : sentKeys) {
      int times = Collections.frequency(keys, key);
      text.append(times == 0 ? "" : times == 1 ? " " + key : " " + key + "*" + times);
    }
    return text.toString();
  }

  String committed(String group) throws Exception {
    return group + " committed:"
        + nodes.admin(a -> a.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata())
        .entrySet().stream().map(e -> " " + e.getKey() + "@" + e.getValue().offset())
        .sorted().collect(Collectors.joining());
  }

  String topics() throws Exception {
    var text = new StringBuilder();
    Set<String> names = nodes.admin(a -> a.listTopics().names());
    for (String name : new TreeSet<>(names)) {
      var partitions = describe(name);
      text.append(" %s(partitions=%d replicas=%d)"
          .formatted(name, partitions.size(), partitions.getFirst().replicas().size()));
    }
    return text.toString();
  }

  List<TopicPartitionInfo> describe(String topic) throws Exception {
    return nodes.admin(a -> a.describeTopics(List.of(topic)).allTopicNames()).get(topic)
        .partitions();
  }
}
