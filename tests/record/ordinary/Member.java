import java.time.Duration;
import java.util.*;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.*;
import org.apache.kafka.common.*;

/** The application of a consumer line: the usual poll loop, in a thread of its own. */
final class Member {
  private final Map<String, Object> config;
  private final String topic;
  private final Duration processing;
  private final boolean commitsAfter;
  private final Consumer<ConsumerRecord<String, String>> got;
  private final Consumer<Throwable> threw;
  private final Consumer<Set<TopicPartition>> assigned;
  private volatile boolean closing;
  private volatile boolean abandoned;
  private Thread thread;
  private CompletableFuture<Void> ended;

  Member(Line line, Map<String, Object> config, Consumer<ConsumerRecord<String, String>> got,
      Consumer<Throwable> threw, Consumer<Set<TopicPartition>> assigned) {
    this.config = config;
    this.got = got;
    this.threw = threw;
    this.assigned = assigned;
    topic = line.takeWord();
    processing = line.take("processing").map(Line::duration).orElse(Duration.ZERO);
    String commit = line.take("commit").orElse("");
    commitsAfter = commit.equals("after");
    if (commitsAfter) {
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

  private void run() {
    var consumer = new KafkaConsumer<String, String>(config);
    consumer.subscribe(List.of(topic));
    while (!closing && !abandoned) {
      try {
        work(consumer);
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

  private void work(KafkaConsumer<String, String> consumer) throws InterruptedException {
    var before = consumer.assignment();
    var records = consumer.poll(Duration.ofMillis(500));
    if (!consumer.assignment().equals(before)) {
      assigned.accept(consumer.assignment());
    }
    records.forEach(got);
    Thread.sleep(processing.multipliedBy(records.count()));
    if (commitsAfter && !records.isEmpty()) {
      consumer.commitSync();
    }
  }
}
