import java.time.Duration;
import java.util.*;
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
  private Thread thread;

  Member(Line line, Map<String, Object> config, Consumer<ConsumerRecord<String, String>> got,
      Consumer<Throwable> threw, Consumer<Set<TopicPartition>> assigned) {
    this.config = config;
    this.got = got;
    this.threw = threw;
    this.assigned = assigned;
    topic = line.words.get(2);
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
    thread = Thread.ofPlatform().start(this::run);
  }

  /** The application finishes its batch first. */
  void close() throws InterruptedException {
    closing = true;
    thread.join();
  }

  private void run() {
    try (var consumer = new KafkaConsumer<String, String>(config)) {
      consumer.subscribe(List.of(topic));
      while (!closing) {
        try {
          work(consumer);
        } catch (KafkaException e) {
          threw.accept(e);
        }
      }
    } catch (InterruptedException e) {
      throw new IllegalStateException(e);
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
