package org.apache.kafka.clients.producer;

import static org.apache.kafka.common.protocol.Errors.*;

import java.util.*;
import java.util.stream.*;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.*;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.common.record.*;
import org.apache.kafka.common.requests.*;

/** Just enough of a cluster to give plausible answers, with random errors among them. */
final class Brokers {
    static final String TOPIC = "t";
    static final String HOST = "127.0.0.1";
    private static final Uuid TOPIC_ID = new Uuid(7, 7);
    private static final Errors[] PRODUCE_RETRIABLE = {NOT_ENOUGH_REPLICAS, NOT_ENOUGH_REPLICAS_AFTER_APPEND,
        REQUEST_TIMED_OUT, KAFKA_STORAGE_ERROR, UNKNOWN_TOPIC_OR_PARTITION, CORRUPT_MESSAGE, NOT_LEADER_OR_FOLLOWER};
    private static final Errors[] PRODUCE_OTHER = {MESSAGE_TOO_LARGE, MESSAGE_TOO_LARGE, INVALID_RECORD,
        TOPIC_AUTHORIZATION_FAILED, UNKNOWN_SERVER_ERROR, CLUSTER_AUTHORIZATION_FAILED};
    private static final Errors[] PRODUCE_IDEMPOTENT = {OUT_OF_ORDER_SEQUENCE_NUMBER, DUPLICATE_SEQUENCE_NUMBER,
        UNKNOWN_PRODUCER_ID, INVALID_PRODUCER_EPOCH};
    private static final Errors[] PRODUCE_TRANSACTIONAL = {INVALID_TXN_STATE, TRANSACTION_ABORTABLE,
        INVALID_PRODUCER_ID_MAPPING, TRANSACTIONAL_ID_AUTHORIZATION_FAILED};
    private static final Errors[] COORDINATOR_RETRIABLE = {NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE,
        COORDINATOR_LOAD_IN_PROGRESS, CONCURRENT_TRANSACTIONS};
    private static final Errors[] COORDINATOR_OTHER = {PRODUCER_FENCED, INVALID_PRODUCER_EPOCH, INVALID_TXN_STATE,
        INVALID_PRODUCER_ID_MAPPING, TRANSACTIONAL_ID_AUTHORIZATION_FAILED, TRANSACTION_ABORTABLE, UNKNOWN_PRODUCER_ID};

    /** A silent broker neither answers nor closes its connections. */
    enum Health { UP, DOWN, SILENT }

    record Answer(String text, ApiMessage message) {}

    private static final class Partition {
        int leader;
        int leaderEpoch;
        /** The leader epoch in the latest Metadata response. */
        int announcedEpoch;
        long endOffset;
        int producerEpoch = -1;
        int nextSequence;
        final Map<Integer, Long> offsetBySequence = new HashMap<>();
    }

    final Map<Integer, Health> health = new TreeMap<>();
    private final List<Partition> partitions = new ArrayList<>();
    private final Random random;
    /** Draws what should make no difference to the producer, and so leaves the other draws alone. */
    private final Random noise;
    private final int errorPercent;
    private short producerEpoch = -1;

    Brokers(Random random, Random noise, int brokers, int partitionCount, int errorPercent) {
        this.random = random;
        this.noise = noise;
        this.errorPercent = errorPercent;
        IntStream.rangeClosed(1, brokers).forEach(id -> health.put(id, Health.UP));
        for (int i = 0; i < partitionCount; i++) {
            partitions.add(new Partition());
            partitions.get(i).leader = 1 + random.nextInt(brokers);
        }
    }

    static int port(int broker) {
        return 9090 + broker;
    }

    List<Integer> live() {
        return health.keySet().stream().filter(id -> health.get(id) == Health.UP).toList();
    }

    List<String> addresses() {
        return health.keySet().stream().map(id -> HOST + ":" + port(id)).toList();
    }

    /** Makes broker 1 the leader of partition 0, broker 2 of partition 1, and so on. */
    void leadOneEach() {
        IntStream.range(0, partitions.size()).forEach(i -> partitions.get(i).leader = i + 1);
    }

    /** Moves one partition at random if asked to, and those whose leader is gone. */
    void elect(boolean moveOne) {
        List<Integer> live = live();
        Partition moved = moveOne ? partitions.get(random.nextInt(partitions.size())) : null;
        for (Partition partition : partitions) {
            if (partition == moved || !live.contains(partition.leader)) {
                partition.leader = live.isEmpty() || random.nextInt(5) == 0 ? -1 : live.get(random.nextInt(live.size()));
                partition.leaderEpoch++;
            }
        }
    }

    static String describe(AbstractRequest request) {
        ApiMessage data = request.data();
        if (data instanceof ProduceRequestData produce) {
            return "Produce " + batches(produce).entrySet().stream()
                .map(e -> "p" + e.getKey() + ":" + describe(e.getValue())).collect(Collectors.joining(" "));
        } else if (data instanceof InitProducerIdRequestData init) {
            return "InitProducerId " + init.producerId() + "/" + init.producerEpoch();
        } else if (data instanceof FindCoordinatorRequestData find) {
            return "FindCoordinator " + find.coordinatorKeys().get(0);
        } else if (data instanceof AddPartitionsToTxnRequestData add) {
            return "AddPartitionsToTxn " + add.v3AndBelowProducerId() + "/" + add.v3AndBelowProducerEpoch() + " "
                + join(add.v3AndBelowTopics().find(TOPIC).partitions().stream().sorted());
        } else if (data instanceof AddOffsetsToTxnRequestData add) {
            return "AddOffsetsToTxn " + add.producerId() + "/" + add.producerEpoch();
        } else if (data instanceof TxnOffsetCommitRequestData commit) {
            return "TxnOffsetCommit " + commit.producerId() + "/" + commit.producerEpoch() + " v" + request.version();
        } else if (data instanceof EndTxnRequestData end) {
            return "EndTxn " + end.producerId() + "/" + end.producerEpoch() + " v" + request.version()
                + (end.committed() ? " commit" : " abort");
        }
        return request.apiKey().name;
    }

    private static String describe(RecordBatch batch) {
        return batch.producerId() + "/" + batch.producerEpoch() + "#" + batch.baseSequence() + "="
            + join(StreamSupport.stream(batch.spliterator(), false).map(record -> record.key().getShort()));
    }

    private static String join(Stream<?> items) {
        return items.map(String::valueOf).collect(Collectors.joining(","));
    }

    private static SortedMap<Integer, RecordBatch> batches(ProduceRequestData request) {
        SortedMap<Integer, RecordBatch> batches = new TreeMap<>();
        request.topicData().forEach(topic -> topic.partitionData().forEach(partition ->
            batches.put(partition.index(), ((MemoryRecords) partition.records()).firstBatch())));
        return batches;
    }

    /** Handles a request. FindCoordinator names the given coordinator, or none if that is -1. */
    Answer answer(int broker, AbstractRequest request, int coordinator) {
        return switch (request.apiKey()) {
            case METADATA -> metadata();
            case PRODUCE -> produce(broker, (ProduceRequestData) request.data());
            case FIND_COORDINATOR -> findCoordinator((FindCoordinatorRequestData) request.data(), coordinator);
            case INIT_PRODUCER_ID -> initProducerId((InitProducerIdRequestData) request.data());
            case END_TXN -> endTxn(request);
            case ADD_PARTITIONS_TO_TXN -> plain(request, error(COORDINATOR_RETRIABLE,
                random.nextInt(4) == 0 ? new Errors[] {TOPIC_AUTHORIZATION_FAILED} : COORDINATOR_OTHER));
            case ADD_OFFSETS_TO_TXN -> plain(request, error(COORDINATOR_RETRIABLE, COORDINATOR_OTHER));
            case TXN_OFFSET_COMMIT -> plain(request, error(
                new Errors[] {NOT_COORDINATOR, COORDINATOR_LOAD_IN_PROGRESS, REQUEST_TIMED_OUT},
                new Errors[] {ILLEGAL_GENERATION, UNKNOWN_MEMBER_ID, FENCED_INSTANCE_ID, GROUP_AUTHORIZATION_FAILED,
                    INVALID_PRODUCER_EPOCH, TRANSACTION_ABORTABLE}));
            default -> throw new AssertionError(request);
        };
    }

    private Errors error(Errors[] retriable, Errors[] other) {
        if (random.nextInt(100) >= errorPercent) {
            return NONE;
        }
        Errors[] errors = random.nextInt(3) == 0 ? other : retriable;
        return errors[random.nextInt(errors.length)];
    }

    /** An answer with the same error code for everything in the request. */
    private static Answer plain(AbstractRequest request, Errors error) {
        ApiMessage data = request.getErrorResponse(0, UNKNOWN_SERVER_ERROR.exception()).data();
        if (data instanceof AddPartitionsToTxnResponseData add) {
            add.resultsByTopicV3AndBelow().find(TOPIC).resultsByPartition().forEach(p -> p.setPartitionErrorCode(error.code()));
        } else if (data instanceof TxnOffsetCommitResponseData commit) {
            commit.topics().get(0).partitions().forEach(p -> p.setErrorCode(error.code()));
        } else {
            ((AddOffsetsToTxnResponseData) data).setErrorCode(error.code());
        }
        return new Answer(error.name(), data);
    }

    /** Lists every broker, because the model never forgets one. */
    private Answer metadata() {
        MetadataResponseData data = new MetadataResponseData().setClusterId("cluster");
        health.keySet().forEach(id -> data.brokers().add(
            new MetadataResponseData.MetadataResponseBroker().setNodeId(id).setHost(HOST).setPort(port(id))));
        var topic = new MetadataResponseData.MetadataResponseTopic().setName(TOPIC).setTopicId(TOPIC_ID);
        data.topics().add(topic);
        StringBuilder text = new StringBuilder(join(health.keySet().stream()));
        elect(false);
        for (Partition partition : partitions) {
            topic.partitions().add(new MetadataResponseData.MetadataResponsePartition()
                .setPartitionIndex(partitions.indexOf(partition))
                .setLeaderId(partition.leader)
                .setLeaderEpoch(partition.leaderEpoch)
                .setErrorCode((partition.leader < 0 ? LEADER_NOT_AVAILABLE : NONE).code()));
            partition.announcedEpoch = partition.leaderEpoch;
            text.append(" " + partition.leader + "/" + partition.leaderEpoch);
        }
        return new Answer(text.toString(), data);
    }

    private Answer produce(int broker, ProduceRequestData request) {
        ProduceResponseData data = new ProduceResponseData();
        var topic = new ProduceResponseData.TopicProduceResponse().setName(TOPIC).setTopicId(TOPIC_ID);
        data.responses().add(topic);
        List<String> texts = new ArrayList<>();
        batches(request).forEach((index, batch) -> {
            Partition partition = partitions.get(index);
            var response = new ProduceResponseData.PartitionProduceResponse().setIndex(index).setBaseOffset(-1);
            Errors error = partition.leader == broker ? produceError(batch) : NOT_LEADER_OR_FOLLOWER;
            if (error == NONE || error == REQUEST_TIMED_OUT || error == NOT_ENOUGH_REPLICAS_AFTER_APPEND) {
                long offset = append(partition, batch);
                error = offset < 0 ? OUT_OF_ORDER_SEQUENCE_NUMBER : error;
                response.setBaseOffset(error == NONE ? offset : -1);
            }
            boolean misdirected = error == NOT_LEADER_OR_FOLLOWER;
            if (misdirected && noise.nextBoolean()) {
                error = FENCED_LEADER_EPOCH;
            }
            String text = error == NONE ? "@" + response.baseOffset() : error.name();
            if (error == UNKNOWN_PRODUCER_ID) {
                response.setLogStartOffset(new long[] {-1, 0, partition.endOffset}[random.nextInt(3)]);
                text += ":" + response.logStartOffset();
            }
            if (partition.leader != broker && live().contains(partition.leader) && random.nextBoolean()) {
                text += hint(data, response, partition.leader, partition.leaderEpoch);
            } else if (misdirected && noise.nextBoolean()) {
                int staleEpoch = Math.max(partition.announcedEpoch - noise.nextInt(2), 0);
                text += hint(data, response, 1 + noise.nextInt(health.size()), staleEpoch);
            }
            topic.partitionResponses().add(response.setErrorCode(error.code()));
            texts.add(text);
        });
        return new Answer(String.join(" ", texts), data);
    }

    /** Names a partition's leader in a Produce response (KIP-951), and returns the text for it. */
    private static String hint(ProduceResponseData data, ProduceResponseData.PartitionProduceResponse response, int leader, int epoch) {
        response.currentLeader().setLeaderId(leader).setLeaderEpoch(epoch);
        if (data.nodeEndpoints().find(leader) == null) {
            data.nodeEndpoints().add(new ProduceResponseData.NodeEndpoint().setNodeId(leader).setHost(HOST).setPort(port(leader)));
        }
        return ":" + leader + "/" + epoch;
    }

    private Errors produceError(RecordBatch batch) {
        int kind = random.nextInt(batch.isTransactional() ? 3 : batch.hasProducerId() ? 2 : 1);
        return error(PRODUCE_RETRIABLE, List.of(PRODUCE_OTHER, PRODUCE_IDEMPOTENT, PRODUCE_TRANSACTIONAL).get(kind));
    }

    /** Returns the base offset of a batch or of its duplicate, or -1 if it is out of order. */
    private static long append(Partition partition, RecordBatch batch) {
        if (batch.hasProducerId()) {
            if (batch.producerEpoch() != partition.producerEpoch) {
                if (batch.baseSequence() != 0 || batch.producerEpoch() < partition.producerEpoch) {
                    return -1;
                }
                partition.producerEpoch = batch.producerEpoch();
                partition.offsetBySequence.clear();
            } else if (batch.baseSequence() != partition.nextSequence) {
                return partition.offsetBySequence.getOrDefault(batch.baseSequence(), -1L);
            }
            partition.offsetBySequence.put(batch.baseSequence(), partition.endOffset);
            partition.nextSequence = batch.lastSequence() + 1;
        }
        partition.endOffset += batch.countOrNull();
        return partition.endOffset - batch.countOrNull();
    }

    private Answer findCoordinator(FindCoordinatorRequestData request, int coordinator) {
        Errors error = coordinator < 0 ? COORDINATOR_NOT_AVAILABLE : error(new Errors[] {COORDINATOR_NOT_AVAILABLE},
            new Errors[] {request.keyType() == 0 ? GROUP_AUTHORIZATION_FAILED : TRANSACTIONAL_ID_AUTHORIZATION_FAILED});
        FindCoordinatorResponseData data = new FindCoordinatorResponseData();
        data.coordinators().add(new FindCoordinatorResponseData.Coordinator().setKey(request.coordinatorKeys().get(0))
            .setErrorCode(error.code()).setNodeId(coordinator).setHost(HOST).setPort(port(coordinator)));
        return new Answer(error == NONE ? "NONE " + coordinator : error.name(), data);
    }

    private Answer initProducerId(InitProducerIdRequestData request) {
        Errors error = request.transactionalId() == null
            ? error(new Errors[] {COORDINATOR_LOAD_IN_PROGRESS}, new Errors[] {CLUSTER_AUTHORIZATION_FAILED})
            : error(COORDINATOR_RETRIABLE,
                new Errors[] {PRODUCER_FENCED, TRANSACTIONAL_ID_AUTHORIZATION_FAILED, TRANSACTION_ABORTABLE});
        InitProducerIdResponseData data = new InitProducerIdResponseData().setErrorCode(error.code());
        if (error != NONE) {
            return new Answer(error.name(), data);
        }
        producerEpoch++;
        return new Answer("NONE 1/" + producerEpoch, data.setProducerId(1).setProducerEpoch(producerEpoch));
    }

    private Answer endTxn(AbstractRequest request) {
        Errors error = error(COORDINATOR_RETRIABLE, COORDINATOR_OTHER);
        EndTxnResponseData data = new EndTxnResponseData().setErrorCode(error.code());
        if (error != NONE || request.version() < 5) {
            return new Answer(error.name(), data);
        }
        producerEpoch++;
        return new Answer("NONE 1/" + producerEpoch, data.setProducerId(1).setProducerEpoch(producerEpoch));
    }
}
