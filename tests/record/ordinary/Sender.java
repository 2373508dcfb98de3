import java.time.Duration;
import java.util.*;
import java.util.concurrent.*;
import org.apache.kafka.clients.producer.*;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * The application of a producer line. It calls send in a thread of its own, so the history goes on
 * while a call waits for metadata.
 */
final class Sender {
  final Map<String, Object> config;
  final KafkaProducer<String, String> producer;
  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  private final List<CompletableFuture<String>> results = new ArrayList<>();

  Sender(Map<String, Object> config) {
    this.config = config;
    producer = new KafkaProducer<>(config, new StringSerializer(), new StringSerializer());
  }

  /** The result is the record's partition and offset, or its exception. */
  CompletableFuture<String> send(ProducerRecord<String, String> record) {
    var result = new CompletableFuture<String>();
    results.add(result);
    thread.execute(() -> {
      try {
        producer.send(record, (written, e) -> result.complete(e != null
            ? e.getClass().getSimpleName()
            : written.hasOffset() ? written.toString() : "unacknowledged"));
      } catch (KafkaException | IllegalStateException e) {
        result.complete(e.getClass().getSimpleName());
      }
    });
    return result;
  }

  /** Ends the application, which hears nothing more of its sends. */
  void abandon() {
    results.forEach(result -> result.complete("abandoned"));
    thread.shutdownNow();
    producer.close(Duration.ZERO);
  }
}
