import java.nio.file.*;
import java.time.*;
import java.util.*;
import java.util.concurrent.*;
import java.util.stream.*;
import org.apache.kafka.clients.admin.*;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.*;
import org.apache.kafka.common.serialization.*;

/**
 * Plays histories side by side, each on a new cluster with Kafka's defaults, and writes
 * NAME.recorded beside each: Histories EMPTY_DIRECTORY FIRST_PORT NAME.history...
 */
public class Histories {
  /** If all clusters create __consumer_offsets at once, a first join outlasts a history's wait. */
  static final Duration STAGGER = Duration.ofSeconds(15);

  final Path file;
  final List<String> lines;
  final Nodes nodes;
  final Map<String, KafkaProducer<String, String>> producers = new HashMap<>();
  final Map<String, Member> members = new HashMap<>();
  final Map<String, KafkaConsumer<String, String>> readers = new HashMap<>();
  final Set<String> groups = new TreeSet<>();

  /** The topics with an assignment. Kafka places the others at random. */
  final Set<String> assigned = new TreeSet<>();

  final List<String> sentKeys = new ArrayList<>();
  final List<String> recorded = new ArrayList<>();
  final Map<String, Queue<String>> got = new TreeMap<>();
  final Queue<String> thrown = new ConcurrentLinkedQueue<>();

  Histories(Path file, Path directory, int firstPort) throws Exception {
    this.file = file;
    lines = new ArrayList<>(Files.readAllLines(file));
    lines.removeIf(text -> text.startsWith("#"));
    var cluster = new Line(lines.removeFirst());
    nodes = new Nodes(directory.resolve(file.getFileName()), firstPort,
        Integer.parseInt(cluster.take("brokers").orElseThrow()), cluster.takeSettings());
    cluster.requireAllTaken();
  }

  public static void main(String[] args) throws Exception {
    var results = new ExecutorCompletionService<Void>(Executors.newCachedThreadPool());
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
    for (String text : lines) {
      log(text);
      var line = new Line(text);
      run(line);
      line.requireAllTaken();
    }
    recorded.addAll(thrown);
    got.forEach((name, keys) -> recorded.add(name + " got:" + inOrderOfSends(keys)));
    for (String group : groups) {
      recorded.add(group + " committed:" + committed(group));
    }
    recorded.add("topics:" + topics());
    Files.write(Path.of(file.toString().replace(".history", ".recorded")), recorded);
    log("recorded");
  }

  void close() throws InterruptedException {
    for (Member member : members.values()) {
      member.close();
    }
    readers.values().forEach(KafkaConsumer::close);
    producers.values().forEach(KafkaProducer::close);
    nodes.close();
  }

  void log(String text) {
    System.err.println(LocalTime.now() + " " + file.getFileName() + ": " + text);
  }

  void run(Line line) throws Exception {
    String name = line.words.size() > 1 ? line.words.get(1) : "";
    switch (line.words.getFirst()) {
      case "topic" -> nodes.admin.createTopics(List.of(newTopic(name, line))).all().get();
      case "delete-topic" -> nodes.admin.deleteTopics(List.of(name)).all().get();
      case "add-broker" -> nodes.addBroker();
      case "stop" -> nodes.stop(line.broker());
      case "start" -> nodes.start(line.broker());
      case "producer" -> producers.put(name, new KafkaProducer<>(config(name, line),
          new StringSerializer(), new StringSerializer()));
      case "produce" -> produce(producers.get(name), line);
      case "txn" -> call(name, transactionCall(producers.get(name), line.words.get(2)));
      case "consumer" -> {
        var config = consumerConfig(name, line);
        Queue<String> keys = got.get(name);
        members.put(name, new Member(line, config, r -> keys.add(r.key()), e -> threw(name, e),
            partitions -> log(name + " has " + partitions)));
        members.get(name).start();
      }
      case "close" -> members.get(name).close();
      case "restart" -> {
        members.get(name).close();
        members.get(name).start();
      }
      case "consume" -> consume(name, line);
      case "commit" -> call(name, readers.get(name)::commitSync);
      case "reset-offsets" -> resetOffsets(name, line);
      case "wait" -> {
        Thread.sleep(Line.duration(name));
        recordLeaders();
      }
      default -> throw new IllegalArgumentException("unknown command " + line.words);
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

  void produce(KafkaProducer<String, String> producer, Line line) throws Exception {
    List<String> records = line.take("records").map(list -> List.of(list.split(",")))
        .orElseGet(() -> IntStream.range(0, Integer.parseInt(line.take("count").orElseThrow()))
            .mapToObj((line.take("key").orElseThrow() + "=value")::formatted).toList());
    var results = new LinkedHashMap<String, Future<RecordMetadata>>();
    for (String record : records) {
      String[] pair = record.split("=");
      if (sentKeys.contains(pair[0])) {
        throw new IllegalArgumentException("the key " + pair[0] + " names two records");
      }
      sentKeys.add(pair[0]);
      results.put(pair[0],
          producer.send(new ProducerRecord<>(line.words.get(2), pair[0], pair[1])));
    }
    for (var result : results.entrySet()) {
      String answer;
      try {
        answer = result.getValue().get().toString();
      } catch (ExecutionException e) {
        answer = e.getCause().getClass().getSimpleName();
      }
      recorded.add(result.getKey() + " told: " + answer);
    }
  }

  static Runnable transactionCall(KafkaProducer<String, String> producer, String action) {
    return switch (action) {
      case "init" -> producer::initTransactions;
      case "begin" -> producer::beginTransaction;
      case "commit" -> producer::commitTransaction;
      case "abort" -> producer::abortTransaction;
      default -> throw new IllegalArgumentException("unknown action " + action);
    };
  }

  /** A new consumer reads partition 0 to its end. It stays open for a later commit. */
  void consume(String name, Line line) {
    var config = consumerConfig(name, line);
    config.putIfAbsent("auto.offset.reset", "earliest");
    config.put("enable.auto.commit", false);
    Optional.ofNullable(readers.get(name)).ifPresent(KafkaConsumer::close);
    var consumer = new KafkaConsumer<String, String>(config);
    readers.put(name, consumer);
    var partition = new TopicPartition(line.words.get(2), 0);
    consumer.assign(List.of(partition));
    call(name, () -> {
      long end = consumer.endOffsets(List.of(partition)).get(partition);
      while (consumer.position(partition) < end) {
        consumer.poll(Duration.ofMillis(500)).forEach(r -> got.get(name).add(r.key()));
      }
    });
  }

  void resetOffsets(String group, Line line) throws InterruptedException {
    var offsets = Map.of(new TopicPartition(line.words.get(2), 0),
        new OffsetAndMetadata(Long.parseLong(line.take("to").orElseThrow())));
    try {
      nodes.admin.alterConsumerGroupOffsets(group, offsets).all().get();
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
    for (String name : assigned) {
      recorded.add(name + " leaders:" + describe(name).stream()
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
    return nodes.admin.listConsumerGroupOffsets(group).partitionsToOffsetAndMetadata().get()
        .entrySet().stream().map(e -> " " + e.getKey() + "@" + e.getValue().offset())
        .sorted().collect(Collectors.joining());
  }

  String topics() throws Exception {
    var text = new StringBuilder();
    for (String name : new TreeSet<>(nodes.admin.listTopics().names().get())) {
      var partitions = describe(name);
      text.append(" %s(partitions=%d replicas=%d)"
          .formatted(name, partitions.size(), partitions.getFirst().replicas().size()));
    }
    return text.toString();
  }

  List<TopicPartitionInfo> describe(String topic) throws Exception {
    return nodes.admin.describeTopics(List.of(topic)).allTopicNames().get().get(topic).partitions();
  }
}
