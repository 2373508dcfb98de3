package org.apache.kafka.clients.consumer;

import static org.apache.kafka.common.protocol.Errors.*;

import java.nio.ByteBuffer;
import java.util.*;
import java.util.stream.*;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.*;
import org.apache.kafka.common.message.FetchRequestData.FetchPartition;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.common.record.MemoryRecords;
import org.apache.kafka.common.requests.AbstractRequest;

/** Just enough of a cluster to give plausible answers, with random errors among them. */
final class Brokers {
    static final String TOPIC = "t";
    private static final String HOST = "127.0.0.1";
    private static final Uuid TOPIC_ID = new Uuid(7, 7);
    /** The version of Fetch that names a new leader. A client without the topic's ID sends an older one. */
    private static final int HINTS_SINCE = 16;
    private static final Errors[] PARTITION_ERRORS = {NOT_LEADER_OR_FOLLOWER, KAFKA_STORAGE_ERROR, OFFSET_NOT_AVAILABLE,
        UNKNOWN_LEADER_EPOCH, UNKNOWN_TOPIC_OR_PARTITION};

    /** A silent broker neither answers nor closes its connections. */
    enum Health { UP, DOWN, SILENT }

    record Answer(String text, ApiMessage message) {}

    final Map<Integer, Health> health = new TreeMap<>();
    final List<Partition> partitions = new ArrayList<>();
    final Group group;
    private final Map<Integer, Map<Integer, FetchPartition>> sessions = new TreeMap<>();
    private final Random random;
    private final int errorPercent;
    /** An earlier Metadata response, which a broker that lags gives again. */
    private Answer stale;

    Brokers(Random random, int brokers, int errorPercent) {
        this.random = random;
        this.errorPercent = errorPercent;
        IntStream.rangeClosed(1, brokers).forEach(id -> health.put(id, Health.UP));
        group = new Group(random, partitions, this::randomError);
        group.host = anyLive();
    }

    List<String> addresses() {
        return health.keySet().stream().map(id -> HOST + ":" + port(id)).toList();
    }

    private static int port(int broker) {
        return 9090 + broker;
    }

    private int anyLive() {
        List<Integer> live = health.keySet().stream().filter(id -> health.get(id) == Health.UP).toList();
        return live.isEmpty() ? -1 : live.get(random.nextInt(live.size()));
    }

    void addPartition() {
        partitions.add(new Partition());
        partitions.getLast().leader = anyLive();
    }

    /** Moves one partition if asked to, and those whose leader is gone. Some of the elections are unclean. */
    void elect(Partition moved) {
        for (Partition partition : partitions) {
            if (partition == moved || health.get(partition.leader) != Health.UP) {
                partition.leader = random.nextInt(8) == 0 ? -1 : anyLive();
                partition.epoch++;
                partition.truncate(random.nextInt(3) == 0 ? 1 + random.nextInt(8) : 0);
            }
        }
        if (health.get(group.host) != Health.UP) {
            moveCoordinator();
        }
    }

    void moveCoordinator() {
        group.host = anyLive();
    }

    private Errors randomError(Errors[] choices) {
        return random.nextInt(100) < errorPercent ? choices[random.nextInt(choices.length)] : NONE;
    }

    String describe(int broker, AbstractRequest request) {
        return request.apiKey().name + switch (request.data()) {
            case FetchRequestData fetch -> " " + fetch.isolationLevel() + Text.words(openSession(broker, fetch),
                p -> "p" + p.partition() + "@" + p.fetchOffset() + "/" + p.currentLeaderEpoch());
            case ListOffsetsRequestData list -> " " + list.isolationLevel() + Text.words(list.topics().getFirst().partitions(),
                p -> "p" + p.partitionIndex() + "@" + p.timestamp() + "/" + p.currentLeaderEpoch());
            case OffsetForLeaderEpochRequestData ends -> Text.words(ends.topics().find(TOPIC).partitions(),
                p -> "p" + p.partition() + ":" + p.leaderEpoch() + "/" + p.currentLeaderEpoch());
            default -> Group.describe(request.data());
        };
    }

    /** Applies a request to the broker's fetch session, and returns all that the session now asks for. */
    private Collection<FetchPartition> openSession(int broker, FetchRequestData fetch) {
        if (fetch.sessionEpoch() <= 0) {
            sessions.put(broker, new TreeMap<>());
        }
        Map<Integer, FetchPartition> session = sessions.get(broker);
        fetch.forgottenTopicsData().forEach(topic -> topic.partitions().forEach(session::remove));
        fetch.topics().forEach(topic -> topic.partitions().forEach(p -> session.put(p.partition(), p)));
        return session.values();
    }

    Answer answer(int broker, AbstractRequest request) {
        return switch (request.data()) {
            case MetadataRequestData _ -> metadata();
            case FindCoordinatorRequestData _ -> findCoordinator();
            case FetchRequestData fetch -> fetch(broker, fetch, request.version());
            case ListOffsetsRequestData list -> listOffsets(broker, list);
            case OffsetForLeaderEpochRequestData ends -> epochEnds(broker, ends);
            default -> group.answer(broker, request.data());
        };
    }

    private Answer metadata() {
        if (stale != null && random.nextInt(100) < errorPercent) {
            return stale;
        }
        if (random.nextBoolean()) {
            elect(null);
        }
        var response = new MetadataResponseData();
        List<Integer> listed = health.keySet().stream().filter(id -> health.get(id) != Health.DOWN || id == group.host
            || partitions.stream().anyMatch(partition -> partition.leader == id)).toList();
        listed.forEach(id -> response.brokers().add(new MetadataResponseData.MetadataResponseBroker().setNodeId(id).setHost(HOST).setPort(port(id))));
        var topic = new MetadataResponseData.MetadataResponseTopic().setName(TOPIC);
        response.topics().add(partitions.isEmpty() ? topic.setErrorCode(UNKNOWN_TOPIC_OR_PARTITION.code()) : topic.setTopicId(TOPIC_ID));
        StringBuilder text = new StringBuilder(Text.list(listed));
        for (Partition partition : partitions) {
            topic.partitions().add(new MetadataResponseData.MetadataResponsePartition().setPartitionIndex(topic.partitions().size())
                .setErrorCode((partition.leader < 0 ? LEADER_NOT_AVAILABLE : NONE).code()).setLeaderId(partition.leader).setLeaderEpoch(partition.epoch));
            text.append(" " + partition.leader + "/" + partition.epoch);
        }
        Answer answer = new Answer(text.toString(), response);
        stale = stale == null || random.nextInt(3) == 0 ? answer : stale;
        return answer;
    }

    private Answer findCoordinator() {
        if (health.get(group.host) != Health.UP && random.nextBoolean()) {
            elect(null);
        }
        Errors error = group.host < 0 ? COORDINATOR_NOT_AVAILABLE : randomError(new Errors[] {COORDINATOR_NOT_AVAILABLE});
        var found = new FindCoordinatorResponseData.Coordinator().setKey(Group.ID).setErrorCode(error.code())
            .setNodeId(group.host).setHost(HOST).setPort(port(group.host));
        return new Answer(error + (error == NONE ? " " + group.host : ""), new FindCoordinatorResponseData().setCoordinators(List.of(found)));
    }

    private Errors check(int broker, Partition partition, int epoch) {
        if (epoch >= 0 && epoch != partition.epoch) {
            return epoch > partition.epoch ? UNKNOWN_LEADER_EPOCH : partition.leader == broker || random.nextBoolean() ? FENCED_LEADER_EPOCH : NOT_LEADER_OR_FOLLOWER;
        }
        return partition.leader != broker ? NOT_LEADER_OR_FOLLOWER : randomError(PARTITION_ERRORS);
    }

    /** The partitions come in a random order, and a response within a session leaves out those without news. */
    private Answer fetch(int broker, FetchRequestData request, short version) {
        var response = new FetchResponseData().setSessionId(broker);
        var topic = new FetchResponseData.FetchableTopicResponse().setTopic(TOPIC).setTopicId(TOPIC_ID);
        List<FetchPartition> wanted = new ArrayList<>(sessions.get(broker).values());
        Collections.shuffle(wanted, random);
        StringJoiner text = new StringJoiner(" ").setEmptyValue("-");
        for (FetchPartition part : wanted) {
            var data = new FetchResponseData.PartitionData().setPartitionIndex(part.partition()).setRecords(MemoryRecords.EMPTY);
            String word = read(broker, part, request.isolationLevel() == 1, version >= HINTS_SINCE, data);
            int hint = data.currentLeader().leaderId();
            if (hint >= 0 && response.nodeEndpoints().find(hint) == null) {
                response.nodeEndpoints().add(new FetchResponseData.NodeEndpoint().setNodeId(hint).setHost(HOST).setPort(port(hint)));
            }
            if (!word.equals("-") || request.sessionEpoch() <= 0) {
                topic.partitions().add(data);
                text.add("p" + part.partition() + ":" + word);
            }
        }
        return new Answer(text.toString(), response.setResponses(topic.partitions().isEmpty() ? List.of() : List.of(topic)));
    }

    private String read(int broker, FetchPartition part, boolean readCommitted, boolean hints, FetchResponseData.PartitionData data) {
        Partition partition = partitions.get(part.partition());
        Errors error = check(broker, partition, part.currentLeaderEpoch());
        if (error == NONE && (part.fetchOffset() < partition.start || part.fetchOffset() > partition.end())) {
            error = OFFSET_OUT_OF_RANGE;
        }
        data.setErrorCode(error.code());
        if ((error == NOT_LEADER_OR_FOLLOWER || error == FENCED_LEADER_EPOCH) && hints && partition.leader >= 0 && random.nextBoolean()) {
            data.currentLeader().setLeaderId(partition.leader).setLeaderEpoch(partition.epoch);
            return error + ":" + partition.leader + "/" + partition.epoch;
        } else if (error != NONE) {
            return error.name();
        }
        List<Partition.Batch> batches = partition.read(part.fetchOffset(), readCommitted, 1 + random.nextInt(5));
        ByteBuffer bytes = ByteBuffer.allocate(1024);
        batches.forEach(batch -> batch.write(bytes));
        data.setRecords(MemoryRecords.readableRecords(bytes.flip())).setHighWatermark(partition.end());
        if (batches.isEmpty() || !readCommitted) {
            return Text.list(batches);
        }
        data.setAbortedTransactions(partition.aborted(part.fetchOffset(), batches.getLast().last()));
        return Text.list(batches) + data.abortedTransactions().stream().map(a -> ":" + a.producerId() + "@" + a.firstOffset()).collect(Collectors.joining());
    }

    private Answer listOffsets(int broker, ListOffsetsRequestData request) {
        var topic = new ListOffsetsResponseData.ListOffsetsTopicResponse().setName(TOPIC);
        for (var part : request.topics().getFirst().partitions().stream().sorted(Comparator.comparingInt(p -> p.partitionIndex())).toList()) {
            Partition partition = partitions.get(part.partitionIndex());
            long offset = part.timestamp() == -2 ? partition.start : partition.visibleEnd(request.isolationLevel() == 1);
            topic.partitions().add(new ListOffsetsResponseData.ListOffsetsPartitionResponse().setPartitionIndex(part.partitionIndex())
                .setErrorCode(check(broker, partition, part.currentLeaderEpoch()).code()).setOffset(offset).setLeaderEpoch(partition.epochAt(offset)));
        }
        return new Answer(Text.words(topic.partitions(), p -> Text.offset(p.partitionIndex(), p.errorCode(), p.offset(), p.leaderEpoch())).trim(),
            new ListOffsetsResponseData().setTopics(List.of(topic)));
    }

    private Answer epochEnds(int broker, OffsetForLeaderEpochRequestData request) {
        var topic = new OffsetForLeaderEpochResponseData.OffsetForLeaderTopicResult().setTopic(TOPIC);
        for (var part : request.topics().find(TOPIC).partitions().stream().sorted(Comparator.comparingInt(p -> p.partition())).toList()) {
            Partition partition = partitions.get(part.partition());
            var end = new OffsetForLeaderEpochResponseData.EpochEndOffset().setPartition(part.partition())
                .setErrorCode(check(broker, partition, part.currentLeaderEpoch()).code());
            topic.partitions().add(random.nextInt(15) == 0 ? end
                : end.setLeaderEpoch(partition.floorEpoch(part.leaderEpoch())).setEndOffset(partition.endOfEpoch(part.leaderEpoch())));
        }
        var response = new OffsetForLeaderEpochResponseData();
        response.topics().add(topic);
        return new Answer(Text.words(topic.partitions(), p -> Text.offset(p.partition(), p.errorCode(), p.endOffset(), p.leaderEpoch())).trim(), response);
    }
}
