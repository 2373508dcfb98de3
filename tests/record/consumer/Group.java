package org.apache.kafka.clients.consumer;

import static org.apache.kafka.common.protocol.Errors.*;

import java.nio.ByteBuffer;
import java.util.*;
import java.util.function.Function;
import java.util.stream.*;
import org.apache.kafka.clients.consumer.Brokers.Answer;
import org.apache.kafka.clients.consumer.ConsumerPartitionAssignor.*;
import org.apache.kafka.clients.consumer.internals.ConsumerProtocol;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.message.*;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.common.utils.Utils;

/** A group's coordinator, and the other members. Their IDs are letters, whose order is also that of their hashes. */
final class Group {
    static final String ID = "g";
    private static final Errors[] MOVED = {NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS};
    private static final Errors[] SYNC_ERRORS = {NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, REBALANCE_IN_PROGRESS};
    private static final Errors[] HEARTBEAT_ERRORS = {NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE};
    private static final Errors[] COMMIT_ERRORS = {NOT_COORDINATOR, COORDINATOR_NOT_AVAILABLE, COORDINATOR_LOAD_IN_PROGRESS,
        REQUEST_TIMED_OUT, UNKNOWN_TOPIC_OR_PARTITION, REBALANCE_IN_PROGRESS};

    int host;
    /** Another process has taken the consumer's group.instance.id. */
    boolean fenced;
    private final Random random;
    private final List<Partition> partitions;
    private final Function<Errors[], Errors> randomError;
    private final Map<Integer, OffsetAndMetadata> committed = new TreeMap<>();
    /** The partitions of each other member. */
    private final TreeMap<String, List<TopicPartition>> others = new TreeMap<>();
    /** The consumer's member ID, if it is in the group. */
    private String member;
    private int generation;
    private boolean rebalancing;

    Group(Random random, List<Partition> partitions, Function<Errors[], Errors> randomError) {
        this.random = random;
        this.partitions = partitions;
        this.randomError = randomError;
    }

    private String newId() {
        String id = Character.toString('a' + random.nextInt(15));
        return id.equals(member) || others.containsKey(id) ? newId() : id;
    }

    /** Another member joins or leaves. */
    void change() {
        if (others.size() > random.nextInt(3)) {
            others.pollFirstEntry();
        } else {
            others.put(newId(), List.of());
        }
        rebalancing = true;
    }

    /** The group goes on without the consumer, and may forget its ID. */
    void expel() {
        member = random.nextInt(3) == 0 ? member : null;
        generation++;
    }

    void commitForOthers(int index) {
        Partition partition = partitions.get(index);
        long offset = random.nextLong(partition.end() + 2);
        committed.put(index, new OffsetAndMetadata(offset, Optional.of(random.nextInt(4) == 0 ? -1 : partition.epochAt(offset - 1)), ""));
    }

    static String describe(ApiMessage request) {
        return switch (request) {
            case JoinGroupRequestData join -> " " + name(join.memberId()) + " " + Text.partitions(subscription(join).ownedPartitions());
            case SyncGroupRequestData sync -> " " + name(sync.memberId()) + "/" + sync.generationId()
                + Text.words(sync.assignments(), share -> share.memberId() + ":" + Text.partitions(partitions(share)));
            case HeartbeatRequestData beat -> " " + name(beat.memberId()) + "/" + beat.generationId();
            case LeaveGroupRequestData leave -> " " + leave.members().getFirst().memberId();
            case OffsetFetchRequestData fetch -> " " + Text.list(wanted(fetch));
            case OffsetCommitRequestData commit -> " " + name(commit.memberId()) + "/" + commit.generationIdOrMemberEpoch()
                + Text.words(commit.topics().getFirst().partitions(), p -> Text.offset(p.partitionIndex(), NONE.code(), p.committedOffset(), p.committedLeaderEpoch()));
            default -> "";
        };
    }

    private static String name(String memberId) {
        return memberId.isEmpty() ? "-" : memberId;
    }

    private static Subscription subscription(JoinGroupRequestData join) {
        return ConsumerProtocol.deserializeSubscription(ByteBuffer.wrap(join.protocols().iterator().next().metadata()));
    }

    private static List<TopicPartition> partitions(SyncGroupRequestData.SyncGroupRequestAssignment share) {
        return ConsumerProtocol.deserializeAssignment(ByteBuffer.wrap(share.assignment())).partitions();
    }

    private static List<Integer> wanted(OffsetFetchRequestData fetch) {
        return fetch.groups().getFirst().topics().getFirst().partitionIndexes().stream().sorted().toList();
    }

    Answer answer(int broker, ApiMessage request) {
        Errors moved = broker == host ? NONE : NOT_COORDINATOR;
        return switch (request) {
            case JoinGroupRequestData join -> join(join, first(moved, randomError.apply(MOVED)));
            case SyncGroupRequestData sync -> sync(sync, first(moved, check(sync.memberId(), sync.generationId()), rebalanceError(), randomError.apply(SYNC_ERRORS)));
            case HeartbeatRequestData beat -> {
                Errors error = first(moved, check(beat.memberId(), beat.generationId()), rebalanceError(), randomError.apply(HEARTBEAT_ERRORS));
                yield new Answer(error.name(), new HeartbeatResponseData().setErrorCode(error.code()));
            }
            case LeaveGroupRequestData _ -> {
                member = moved == NONE ? null : member;
                yield new Answer(moved.name(), new LeaveGroupResponseData().setErrorCode(moved.code()));
            }
            case OffsetFetchRequestData fetch -> fetchOffsets(fetch, first(moved, randomError.apply(MOVED)));
            case OffsetCommitRequestData commit ->
                commit(commit, first(moved, check(commit.memberId(), commit.generationIdOrMemberEpoch()), randomError.apply(COMMIT_ERRORS)));
            default -> throw new AssertionError(request);
        };
    }

    private static Errors first(Errors... errors) {
        return Arrays.stream(errors).filter(error -> error != NONE).findFirst().orElse(NONE);
    }

    private Errors check(String memberId, int sentGeneration) {
        return fenced ? FENCED_INSTANCE_ID : !memberId.equals(member) ? UNKNOWN_MEMBER_ID : sentGeneration != generation ? ILLEGAL_GENERATION : NONE;
    }

    private Errors rebalanceError() {
        return rebalancing ? REBALANCE_IN_PROGRESS : NONE;
    }

    private Answer join(JoinGroupRequestData request, Errors error) {
        var response = new JoinGroupResponseData();
        boolean isNew = request.memberId().isEmpty();
        if (error == NONE && isNew) {
            member = newId();
            fenced = false;
            if (request.groupInstanceId() == null) {
                return new Answer(MEMBER_ID_REQUIRED + " " + member, response.setErrorCode(MEMBER_ID_REQUIRED.code()).setMemberId(member));
            }
        } else {
            error = first(error, check(request.memberId(), generation));
        }
        if (error != NONE) {
            return new Answer(error.name(), response.setErrorCode(error.code()));
        }
        rebalancing = false;
        var protocol = request.protocols().iterator().next();
        String leader = others.isEmpty() || random.nextBoolean() ? member : others.firstKey();
        response.setGenerationId(++generation).setMemberId(member).setLeader(leader).setProtocolName(protocol.name());
        String text = "NONE " + member + "/" + generation + " " + leader;
        if (!leader.equals(member)) {
            return new Answer(text, response);
        }
        List<TopicPartition> owned = subscription(request).ownedPartitions();
        Map<String, List<TopicPartition>> members = new TreeMap<>(Map.of(member, owned));
        others.forEach((id, share) -> members.put(id, share.stream().filter(tp -> protocol.name().startsWith("coop") && !owned.contains(tp)).toList()));
        members.forEach((id, share) -> response.members().add(new JoinGroupResponseData.JoinGroupResponseMember().setMemberId(id)
            .setGroupInstanceId(id.equals(member) ? request.groupInstanceId() : null)
            .setMetadata(id.equals(member) ? protocol.metadata()
                : Utils.toArray(ConsumerProtocol.serializeSubscription(new Subscription(List.of(Brokers.TOPIC), null, share, generation - 1, Optional.empty()))))));
        response.setSkipAssignment(isNew && random.nextInt(3) == 0);
        return new Answer(text + (response.skipAssignment() ? " skip" : " assign") + Text.words(members.keySet(), id -> id + ":" + Text.partitions(members.get(id))), response);
    }

    /** If the consumer has not made the assignment, each partition goes to a random member. */
    private Answer sync(SyncGroupRequestData request, Errors error) {
        var response = new SyncGroupResponseData().setErrorCode(error.code());
        if (error != NONE) {
            return new Answer(error.name(), response);
        }
        Map<String, List<TopicPartition>> shares = new TreeMap<>();
        request.assignments().forEach(share -> shares.put(share.memberId(), partitions(share)));
        if (shares.isEmpty()) {
            List<String> ids = Stream.concat(Stream.of(member, member), others.keySet().stream()).toList();
            IntStream.range(0, partitions.size()).forEach(index ->
                shares.computeIfAbsent(ids.get(random.nextInt(ids.size())), _ -> new ArrayList<>()).add(new TopicPartition(Brokers.TOPIC, index)));
        }
        others.replaceAll((id, _) -> shares.getOrDefault(id, List.of()));
        List<TopicPartition> own = shares.getOrDefault(member, List.of());
        return new Answer("NONE " + Text.partitions(own), response.setAssignment(Utils.toArray(ConsumerProtocol.serializeAssignment(new Assignment(own)))));
    }

    private Answer fetchOffsets(OffsetFetchRequestData request, Errors error) {
        var topic = new OffsetFetchResponseData.OffsetFetchResponseTopics().setName(Brokers.TOPIC);
        for (int index : error == NONE ? wanted(request) : List.<Integer>of()) {
            OffsetAndMetadata offset = committed.get(index);
            topic.partitions().add(new OffsetFetchResponseData.OffsetFetchResponsePartitions().setPartitionIndex(index)
                .setErrorCode(randomError.apply(new Errors[] {UNSTABLE_OFFSET_COMMIT, NONE}).code())
                .setCommittedOffset(offset == null ? -1 : offset.offset()).setCommittedLeaderEpoch(offset == null ? -1 : offset.leaderEpoch().orElse(-1)));
        }
        var group = new OffsetFetchResponseData.OffsetFetchResponseGroup().setGroupId(ID).setErrorCode(error.code()).setTopics(List.of(topic));
        return new Answer(error + Text.words(topic.partitions(), p -> Text.offset(p.partitionIndex(), p.errorCode(), p.committedOffset(), p.committedLeaderEpoch())),
            new OffsetFetchResponseData().setGroups(List.of(group)));
    }

    private Answer commit(OffsetCommitRequestData request, Errors error) {
        var topic = new OffsetCommitResponseData.OffsetCommitResponseTopic().setName(Brokers.TOPIC);
        for (var part : request.topics().getFirst().partitions()) {
            topic.partitions().add(new OffsetCommitResponseData.OffsetCommitResponsePartition().setPartitionIndex(part.partitionIndex()).setErrorCode(error.code()));
            if (error == NONE) {
                committed.put(part.partitionIndex(), new OffsetAndMetadata(part.committedOffset(), Optional.of(part.committedLeaderEpoch()), ""));
            }
        }
        return new Answer(error.name(), new OffsetCommitResponseData().setTopics(List.of(topic)));
    }
}
