import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import java.util.function.*;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.*;

/** The application of a consumer line: the usual poll loop, in a thread of its own. */
final class Member {
  private static final Duration POLL = Duration.ofMillis(500);

  volatile Duration processing;
  private final Map<String, Object> config;
  private final String topic;
  private final String commit;
  private final Consumer<ConsumerRecord<String, String>> got;
  private final Consumer<Throwable> threw;
  private final Consumer<Set<TopicPartition>> assigned;
  private volatile boolean closing;
  private volatile boolean abandoned;
  private Thread thread;
  private CompletableFuture<Void> ended;

  /** What the history asks of the application, which alone may call the consumer. */
  private final BlockingQueue<Runnable> errands = new LinkedBlockingQueue<>();

  private KafkaConsumer<String, String> consumer;

  /** While the application hangs, the positions after its last poll, and otherwise null. */
  private Map<TopicPartition, OffsetAndMetadata> hungAt;

  Member(Line line, Map<String, Object> config, Consumer<ConsumerRecord<String, String>> got,
      Consumer<Throwable> threw, Consumer<Set<TopicPartition>> assigned) {
    this.config = config;
    this.got = got;
    this.threw = threw;
    this.assigned = assigned;
    topic = line.takeWord();
    processing = line.take("processing").map(Line::duration).orElse(Duration.ZERO);
    commit = line.take("commit").orElse("");
    if (commit.matches("first|after")) {
      config.put("enable.auto.commit", false);
    } else if (!commit.isEmpty()) {
      throw new IllegalArgumentException("unknown commit=" + commit);
    }
  }

  void start() {
    closing = false;
    abandoned = false;
    ended = CompletableFuture.runAsync(this::run,
        task -> thread = Thread.ofPlatform().start(task));
  }

  /** The application finishes its batch first. */
  void close() {
    closing = true;
    ended.join();
  }

  /** Ends the application in the middle of its work. */
  void abandon() {
    abandoned = true;
    thread.interrupt();
    close();
  }

  void control(String action) {
    switch (action) {
      case "hang" -> ask(() -> hungAt = positions());
      case "resume" -> ask(() -> hungAt = null);
      default -> throw new IllegalArgumentException("unknown action " + action);
    }
  }

  /** Passes the arguments of sendOffsetsToTransaction to a call. */
  void withOffsets(
      BiConsumer<Map<TopicPartition, OffsetAndMetadata>, ConsumerGroupMetadata> call) {
    call.accept(ask(() -> hungAt == null ? positions() : hungAt),
        ask(() -> consumer.groupMetadata()));
  }

  private <T> T ask(Supplier<T> errand) {
    return CompletableFuture.supplyAsync(errand, errands::add).join();
  }

  private Map<TopicPartition, OffsetAndMetadata> positions() {
    return consumer.assignment().stream()
        .collect(Collectors.toMap(p -> p, p -> new OffsetAndMetadata(consumer.position(p))));
  }

  private void run() {
    consumer = new KafkaConsumer<>(config);
    hungAt = null;
    consumer.subscribe(List.of(topic));
    while (!closing && !abandoned) {
      try {
        Runnable errand = errands.poll(hungAt == null ? 0 : POLL.toMillis(), TimeUnit.MILLISECONDS);
        if (errand != null) {
          errand.run();
        } else if (hungAt == null) {
          work();
        }
      } catch (KafkaException | InterruptedException e) {
        if (!abandoned) {
          threw.accept(e);
        }
      }
    }
    if (!abandoned) {
      consumer.close();
      return;
    }
    Thread.interrupted();
    try {
      consumer.close(CloseOptions.timeout(Duration.ZERO));
    } catch (KafkaException unheard) {
      // Its last commit and its request to leave cannot succeed.
    }
  }

  private void work() throws InterruptedException {
    var before = consumer.assignment();
    var records = consumer.poll(POLL);
    if (!consumer.assignment().equals(before)) {
      assigned.accept(consumer.assignment());
    }
    if (records.isEmpty()) {
      return;
    }
    records.forEach(got);
    if (commit.equals("first")) {
      consumer.commitSync();
    }
    Thread.sleep(processing.multipliedBy(records.count()));
    if (commit.equals("after")) {
      consumer.commitSync();
    }
  }
}
