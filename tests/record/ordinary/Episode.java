import java.util.*;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A part of a generated history, with a topic and a group of its own. Its outcome depends on the
 * state of a client or on replication, and each line is seconds away from changing it.
 */
final class Episode {
  /** The kinds in which the brokers stay healthy. */
  static final List<Consumer<Episode>> CALM = List.of(Episode::newPartition, Episode::timer,
      Episode::buffer, Episode::slowPoll, Episode::endInBatch, Episode::zombie, Episode::cutOff,
      e -> e.transactions("hang"), e -> e.transactions(e.d.oneOf("restart", "pending")),
      e -> e.transactions(e.d.oneOf("fence", "timeout")));

  /** The kinds in which a broker fails. A history has at most one. */
  static final List<Consumer<Episode>> ROUGH = List.of(Episode::joinAfterKill,
      Episode::splitLeader, Episode::splitCoordinator, e -> e.transactions("kill"));

  static final List<Consumer<Episode>> ALL =
      Stream.concat(ROUGH.stream(), CALM.stream()).toList();

  private final Draft d;
  private final int number;
  private final String topic;
  private final String ann;
  private final String bob;
  private Draft.Protocol protocol;
  private String settings;

  Episode(Draft d, int number, Draft.Protocol protocol) {
    this.d = d;
    this.number = number;
    this.protocol = protocol;
    topic = "input" + number;
    ann = "ann" + number;
    bob = "bob" + number;
  }

  private void title(String text) {
    d.add("#", text, "(" + protocol.name() + ")");
  }

  /** Creates the topic and the first member, which then reads one record. */
  private void begin(String replicas, String... given) {
    settings = protocol + " " + String.join(" ", given);
    d.topic(topic, replicas);
    start(ann);
    d.pass(Draft.JOIN);
    d.produce(topic, 0, 1);
  }

  private void start(String member) {
    d.add("consumer", member, topic, "group=group" + number, settings);
  }

  private void newPartition() {
    title("a new partition, and cached metadata");
    boolean isJoined = d.maybe();
    begin(d.anywhere(), d.reset(), d.oneOf("", "metadata.max.age.ms=40000"));
    d.add("alter", topic, "partitions=2");
    d.pass(2);
    if (isJoined) {
      start(bob);
    }
    d.pass(protocol.rebalance());
    d.produce(topic, 1, 1);
    d.pass(32);
    d.produce(topic, 1, 1);
    d.pass(Draft.COMMIT);
    d.add("crash", ann); // a later fault would refresh its metadata, or not
    if (isJoined) {
      d.add("crash", bob);
    }
  }

  private void timer() {
    title("a rebalance, and the timer of automatic commits");
    begin(d.anywhere(), d.reset(), "auto.commit.interval.ms=30000");
    d.pass(2);
    start(bob);
    d.pass(9);
    d.produce(topic, 0, 2);
    d.pass(d.oneOf(16, 16, 31));
    d.add("crash", ann);
    d.restsIn(protocol.takeover() + 30);
  }

  private void buffer() {
    title("a slow member has fetched records that it can no longer get");
    String leader = d.brokersBut(d.coordinator).getFirst();
    begin(d.ledBy(leader), d.reset(), "processing=3s", d.oneOf(Draft.TIMER, Draft.AFTER),
        "max.poll.records=" + d.oneOf(1, 2, 3));
    d.pass(6);
    d.produce(topic, 0, 7);
    d.pass(3);
    d.produce(topic, 0, 2);
    d.add(d.maybe() ? "cut " + ann + " " + leader : "delete-records " + topic + " before=-1");
    d.pass(24);
    d.produce(topic, 0, 1);
    d.pass(3 + Draft.COMMIT);
    d.add("crash", ann);
  }

  /** The automatic commit of a KIP-848 member that has left is a race, so it makes its own. */
  private void slowPoll() {
    title("a record takes longer than max.poll.interval.ms");
    begin(d.anywhere(), "auto.offset.reset=earliest max.poll.interval.ms=8000",
        protocol.isClassic() ? d.oneOf(Draft.TIMER, Draft.AFTER, Draft.AFTER) : Draft.AFTER);
    if (d.maybe()) {
      start(bob);
    }
    d.pass(Draft.COMMIT);
    d.add("processing-time", ann, "25s");
    d.produce(topic, 0, 1);
    d.pass(4);
    d.add("processing-time", ann, "0s");
    d.pass(21 + protocol.rebalance());
    d.produce(topic, 0, 1);
    d.restsIn(Draft.COMMIT);
  }

  private void endInBatch() {
    title("a member ends in the middle of a batch");
    String commits = protocol.isClassic() ? d.oneOf(Draft.TIMER, Draft.FIRST, Draft.AFTER)
        : d.oneOf(Draft.FIRST, Draft.AFTER);
    begin(d.anywhere(), d.reset(), commits, "max.poll.records=2");
    d.pass(Draft.COMMIT);
    d.add("processing-time", ann, "4s");
    d.produce(topic, 0, 5);
    d.pass(d.oneOf(4, 12));
    d.add(d.oneOf("crash", "crash", "close"), ann);
    start(bob);
    d.restsIn(protocol.takeover() + Draft.COMMIT);
  }

  private void zombie() {
    title("a member loses its coordinator, but not the leader");
    String commits = protocol.isClassic() ? d.oneOf(Draft.TIMER, Draft.RARELY, Draft.AFTER)
        : d.oneOf(Draft.TIMER, Draft.RARELY);
    begin(d.ledBy(d.brokersBut(d.coordinator).getFirst()), d.reset(), commits);
    d.pass(Draft.COMMIT);
    d.add("cut", ann, d.coordinator);
    start(bob);
    d.pass(protocol.takeover());
    d.produce(topic, 0, 1);
    d.pass(Draft.COMMIT);
    d.add(d.maybe() ? "heal " + ann + " " + d.coordinator : "crash " + ann);
    d.restsIn(30 + protocol.rebalance());
  }

  private void cutOff() {
    title("a member with uncommitted records is cut off");
    begin(d.anywhere(), d.reset(), Draft.RARELY);
    d.pass(3);
    d.add("network cut", ann);
    d.pass(protocol.session() == 45 ? d.oneOf(10, 55) : protocol.session() + 8);
    d.add("network heal", ann);
    d.pass(30 + Draft.JOIN); // a request that was lost may have to time out
    d.produce(topic, 0, 1);
    d.pass(3);
    d.add(d.oneOf("crash", "close"), ann);
  }

  private void joinAfterKill() {
    title("a group begins just after a broker has died");
    String victim = hit(d.oneOf("b1", "b2", "b3"));
    d.clusterSettings.add("broker.session.timeout.ms=18000");
    settings = protocol + " " + d.oneOf(Draft.TIMER, Draft.AFTER);
    d.topic(topic, d.brokersBut(victim).getFirst());
    d.produce(topic, 0, 1);
    d.add("kill", victim);
    start(ann);
    d.pass(9);
    d.produce(topic, 0, 1);
    d.produce("orders", 0, 1); // waits until the broker is fenced
    d.pass(15);
    d.produce(topic, 0, 1);
    revive(victim);
  }

  private void splitLeader() {
    title("the leader is split off, and does not know it");
    String leader = d.brokersBut(d.coordinator).getFirst();
    String late = "late" + number;
    begin(d.ledBy(leader), Draft.AFTER);
    d.add("producer", late, "request.timeout.ms=3000");
    d.add("cut", late, leader); // or its metadata would be stale by chance
    d.pass(3);
    d.add("split brokers=(" + hit(leader) + ")");
    d.pass(15);
    d.produce(late, topic, 0, 1);
    d.pass(6);
    if (d.oneOf(true, true, false)) {
      d.add("crash", ann);
    }
    endSplit();
  }

  private void splitCoordinator() {
    title("a commit reaches a coordinator that is split off");
    protocol = protocol.withDefaultSession();
    begin(String.join(":", d.brokersBut(d.coordinator)), Draft.AFTER);
    d.pass(3);
    d.add("split brokers=(" + hit(d.coordinator) + ")");
    d.produce(topic, 0, 2);
    d.pass(3);
    boolean crashes = d.maybe();
    if (crashes) {
      d.add("crash", ann);
    }
    d.pass(12);
    endSplit();
    if (crashes) {
      d.add("restart", ann);
      d.restsIn(protocol.takeover());
    }
  }

  /** The first member copies its records in transactions, and the reader sees those that commit. */
  private void transactions(String end) {
    title("transactions with offsets: " + end);
    String bank = "bank" + number;
    d.topic("output" + number, d.anywhere());
    d.add("consumer reader" + number, "output" + number, "group=readers" + number, d.protocol(),
        "isolation.level=read_committed auto.offset.reset=earliest");
    d.add("producer", bank, "transactional.id=" + bank,
        end.equals("timeout") ? "transaction.timeout.ms=15000" : "");
    d.add("txn", bank, "init");
    begin(d.anywhere(), "enable.auto.commit=false auto.offset.reset=earliest",
        end.equals("hang") ? "max.poll.interval.ms=8000" : "");
    d.pass(3);
    copy(bank);
    d.add("txn", bank, d.oneOf("commit", "commit", "abort"));
    d.produce(topic, 0, 2);
    d.pass(3);
    if (end.equals("hang")) {
      d.add("poll", ann, "hang");
      if (d.maybe()) {
        start(bob);
      }
      d.pass(8 + protocol.rebalance());
    }
    copy(bank);
    endTransaction(bank, end);
    d.restsIn(protocol.rebalance() + Draft.COMMIT);
  }

  private void copy(String bank) {
    d.add("txn", bank, "begin");
    d.produce(bank, "output" + number, 0, 1);
    d.add("txn", bank, "offsets of=" + ann);
  }

  private void endTransaction(String bank, String end) {
    String decision = "txn " + bank + " " + d.oneOf("commit", "abort");
    switch (end) {
      case "restart" -> d.lines.addAll(List.of(decision, "restart " + ann));
      case "hang" -> d.lines.addAll(List.of("txn " + bank + " abort", "poll " + ann + " resume"));
      case "fence" ->
          d.lines.addAll(List.of("restart " + ann, "restart " + bank, "txn " + bank + " init"));
      case "pending" -> {
        d.add("restart", ann);
        d.pass(Draft.JOIN);
        d.add(decision);
      }
      case "timeout" -> {
        d.add("restart", ann);
        d.pass(25);
      }
      default -> {
        String victim = d.oneOf(d.coordinator, d.oneOf("b2", "b3"));
        d.fence(victim);
        d.add("kill", victim);
        d.add(decision);
        d.pass(15);
        d.add("restart", ann);
        revive(victim);
      }
    }
  }

  /** Lets the other groups come to rest before a broker's fault. */
  private String hit(String broker) {
    d.rest();
    d.fence(broker);
    return broker;
  }

  private void revive(String broker) {
    d.add("start", broker);
    d.pass(Draft.JOIN);
  }

  private void endSplit() {
    d.add("split brokers=()");
    d.pass(35); // a broker's request that was lost may have to time out
  }
}
