import java.util.*;
import java.util.stream.*;

/**
 * A history that is being drawn. It keeps what a later line must know in order to be no race: the
 * coordinator, and the time by which every group has come to rest.
 */
final class Draft {
  /** Seconds for the first member of a group to get its partitions and positions. */
  static final int JOIN = 10;

  /** Seconds for a record to be read, and committed by the default timer. */
  static final int COMMIT = 9;

  static final List<String> PROTOCOLS = List.of("eager", "cooperative", "consumer");

  static final String TIMER = "";
  static final String AFTER = "commit=after";
  static final String FIRST = "commit=first";

  /** The timer never fires, so only a rebalance or a close commits. */
  static final String RARELY = "auto.commit.interval.ms=3600000";

  final List<String> lines = new ArrayList<>();
  final List<String> clusterSettings = new ArrayList<>();
  String coordinator = "b1";
  private final SplittableRandom random;
  private int records;
  private int now;
  private int restsAt;

  Draft(long seed) {
    random = new SplittableRandom(seed);
  }

  /** How the members of a group rebalance. Times are in seconds. */
  record Protocol(String name, int session) {
    boolean isClassic() {
      return !name.equals("consumer");
    }

    /** Two heartbeats, and a margin. */
    int rebalance() {
      return isClassic() ? 11 : 15;
    }

    /** The time from a crash until the others have its partitions. */
    int takeover() {
      return session + rebalance();
    }

    /** While the coordinator is split off, chance decides whether a short session survives. */
    Protocol withDefaultSession() {
      return new Protocol(name, 45);
    }

    @Override
    public String toString() {
      return !isClassic() ? "group.protocol=consumer"
          : (session == 45 ? "" : "session.timeout.ms=" + session * 1000) + (name.equals("eager")
              ? "" : " partition.assignment.strategy="
                  + "org.apache.kafka.clients.consumer.CooperativeStickyAssignor");
    }
  }

  Protocol protocol() {
    return protocol(oneOf(PROTOCOLS));
  }

  Protocol protocol(String name) {
    return new Protocol(name, name.equals("consumer") ? 45 : oneOf(10, 10, 15, 45));
  }

  String reset() {
    return oneOf("", "auto.offset.reset=earliest");
  }

  @SafeVarargs
  final <T> T oneOf(T... choices) {
    return oneOf(List.of(choices));
  }

  <T> T oneOf(List<T> choices) {
    return choices.get(random.nextInt(choices.size()));
  }

  boolean maybe() {
    return random.nextBoolean();
  }

  /** The brokers other than the given one, in a random order. */
  List<String> brokersBut(String broker) {
    var brokers = new ArrayList<>(List.of("b1", "b2", "b3"));
    brokers.remove(broker);
    Collections.shuffle(brokers, random);
    return brokers;
  }

  /** The replicas of a partition on all brokers. */
  String anywhere() {
    return String.join(":", brokersBut(""));
  }

  String ledBy(String leader) {
    return leader + ":" + String.join(":", brokersBut(leader));
  }

  void add(Object... words) {
    lines.add(Stream.of(words).map(String::valueOf).collect(Collectors.joining(" "))
        .replaceAll(" +", " ").strip());
  }

  void topic(String name, String... partitions) {
    add("topic", name, "assignment=(" + String.join(", ", partitions) + ")");
  }

  void produce(String topic, int partition, int count) {
    produce("shop", topic, partition, count);
  }

  void produce(String producer, String topic, int partition, int count) {
    add("produce", producer, topic, "partition=" + partition, IntStream.range(0, count)
        .mapToObj(_ -> "k" + ++records + "=v").collect(Collectors.joining(", ", "records=(", ")")));
  }

  void pass(int seconds) {
    add("wait brief", seconds + "s");
    now += seconds;
  }

  /** Notes that a group needs some time, during which the history can go on with another. */
  void restsIn(int seconds) {
    restsAt = Math.max(restsAt, now + seconds);
  }

  void rest() {
    if (restsAt > now) {
      pass(restsAt - now);
    }
  }

  /** Notes that a broker has lost whatever it led. */
  void fence(String broker) {
    if (broker.equals(coordinator)) {
      coordinator = "b2";
    }
  }
}
