package org.apache.kafka.controller;

import java.util.*;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.AlterConfigOp.OpType;
import org.apache.kafka.common.*;
import org.apache.kafka.common.config.*;
import org.apache.kafka.common.errors.ApiException;
import org.apache.kafka.common.message.*;
import org.apache.kafka.common.metadata.*;
import org.apache.kafka.common.protocol.*;
import org.apache.kafka.common.security.auth.KafkaPrincipal;
import org.apache.kafka.common.utils.*;
import org.apache.kafka.metadata.*;
import org.apache.kafka.server.common.*;
import org.apache.kafka.server.config.*;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.apache.kafka.timeline.SnapshotRegistry;

/**
 * Kafka's control managers without Raft: an operation's records are replayed at once. The class is
 * in Kafka's package because the managers' operations are package-private. Each operation returns
 * the name of Kafka's error code or, for a broker's registration or heartbeat, the reply.
 */
final class Quorum {
    private static final long SESSION_MS = 9000;
    private static final String CLUSTER = "cluster";
    private static final short VERSION = MetadataVersion.latestProduction().featureLevel();
    private static final KafkaConfigSchema SCHEMA = new KafkaConfigSchema(
        Map.of(ConfigResource.Type.BROKER, AbstractKafkaConfig.CONFIG_DEF,
            ConfigResource.Type.TOPIC, LogConfig.configDefCopy()),
        ServerTopicConfigSynonyms.ALL_TOPIC_CONFIG_SYNONYMS);

    private final Clock clock = new Clock();
    private final FeatureControlManager features;
    private final ConfigurationControlManager configs;
    final ClusterControlManager cluster;
    private final ReplicationControlManager replication;
    final List<TopicPartition> partitions = new ArrayList<>();
    /** The offset of the last record. */
    long offset;
    private long incarnations;
    private final Map<String, Uuid> topicIds = new HashMap<>();

    private static final class Clock implements Time {
        private long ms = 1;
        public long milliseconds() { return ms; }
        public long nanoseconds() { return TimeUnit.MILLISECONDS.toNanos(ms); }
        public void sleep(long more) { ms += more; }
        public void waitObject(Object on, Supplier<Boolean> condition, long deadline) {
            throw new UnsupportedOperationException();
        }
    }

    Quorum(boolean elr, int minIsr) {
        var registry = new SnapshotRegistry(new LogContext());
        features = new FeatureControlManager.Builder().setSnapshotRegistry(registry)
            .setQuorumFeatures(new QuorumFeatures(0, QuorumFeatures.defaultSupportedFeatureMap(false), List.of(0)))
            .build();
        configs = new ConfigurationControlManager.Builder().setSnapshotRegistry(registry)
            .setKafkaConfigSchema(SCHEMA).setFeatureControl(features)
            .setStaticConfig(Map.of("min.insync.replicas", "" + minIsr)).build();
        cluster = new ClusterControlManager.Builder().setSnapshotRegistry(registry).setClusterId(CLUSTER)
            .setTime(clock).setSessionTimeoutNs(TimeUnit.MILLISECONDS.toNanos(SESSION_MS))
            .setFeatureControlManager(features).setBrokerShutdownHandler(this::onShutdown).build();
        replication = new ReplicationControlManager.Builder().setSnapshotRegistry(registry)
            .setConfigurationControl(configs).setClusterControl(cluster).setFeatureControl(features).build();
        features.replay(new FeatureLevelRecord().setName(MetadataVersion.FEATURE_NAME).setFeatureLevel(VERSION));
        if (elr) {
            var records = new ArrayList<ApiMessageAndVersion>();
            configs.maybeGenerateElrSafetyRecords(records);
            commit(ControllerResult.of(records, null));
            features.replay(new FeatureLevelRecord()
                .setName(EligibleLeaderReplicasVersion.FEATURE_NAME).setFeatureLevel((short) 1));
        }
        cluster.activate();
    }

    private void onShutdown(int broker, boolean clean, List<ApiMessageAndVersion> records) {
        replication.handleBrokerShutdown(broker, clean, records);
    }

    private <T> T commit(ControllerResult<T> result) {
        for (var record : result.records()) {
            offset++;
            ApiMessage message = record.message();
            switch (MetadataRecordType.fromId(message.apiKey())) {
                case REGISTER_BROKER_RECORD -> cluster.replay((RegisterBrokerRecord) message, offset);
                case BROKER_REGISTRATION_CHANGE_RECORD -> cluster.replay((BrokerRegistrationChangeRecord) message);
                case UNREGISTER_BROKER_RECORD -> cluster.replay((UnregisterBrokerRecord) message);
                case REMOVE_TOPIC_RECORD -> replication.replay((RemoveTopicRecord) message);
                case TOPIC_RECORD -> replication.replay((TopicRecord) message);
                case PARTITION_RECORD -> replication.replay((PartitionRecord) message);
                case PARTITION_CHANGE_RECORD -> replication.replay((PartitionChangeRecord) message);
                case CLEAR_ELR_RECORD -> clearElr((ClearElrRecord) message);
                case CONFIG_RECORD -> configs.replay((ConfigRecord) message);
                default -> throw new IllegalStateException("unexpected record " + message);
            }
        }
        return result.response();
    }

    /**
     * Kafka leaves the cleared brokers in its index of ELR members, and so revisits their partitions at
     * each unclean registration. That is a known difference, so the index is corrected here.
     */
    private void clearElr(ClearElrRecord record) {
        Map<TopicPartition, int[]> before = new HashMap<>();
        partitions.forEach(tp -> before.put(tp, partition(tp).elr));
        replication.replay(record);
        before.forEach((tp, elr) ->
            replication.brokersToElrs().update(replication.getTopicId(tp.topic()), tp.partition(), elr, partition(tp).elr));
    }

    private static String name(short code) {
        return Errors.forCode(code).name();
    }

    private static ControllerRequestContext context(ApiKeys key) {
        var header = new RequestHeaderData().setRequestApiKey(key.id).setRequestApiVersion(key.latestVersion());
        return new ControllerRequestContext(header, KafkaPrincipal.ANONYMOUS, OptionalLong.empty());
    }

    PartitionRegistration partition(TopicPartition tp) {
        return replication.getPartition(topicIds.get(tp.topic()), tp.partition());
    }

    /** Returns a broker's epoch, or -1 if it is not registered. */
    private long epoch(int broker) {
        var registration = cluster.registration(broker);
        return registration == null ? -1 : registration.epoch();
    }

    /**
     * Lets a session timeout pass in which some brokers, and all fenced ones, are silent. Kafka would
     * fence the fenced ones again. That is a known difference, so their sessions are dropped here.
     */
    void silence(List<Integer> brokers) {
        long start = clock.nanoseconds();
        clock.sleep(SESSION_MS + 1);
        var tracker = cluster.heartbeatManager().tracker();
        Optional<BrokerIdAndEpoch> dropped;
        do {
            dropped = tracker.maybeRemoveExpired();
        } while (dropped.isPresent());
        for (var broker : cluster.brokerRegistrations().values()) {
            if (!broker.fenced()) {
                tracker.updateContactTime(new BrokerIdAndEpoch(broker.id(), broker.epoch()),
                    brokers.contains(broker.id()) ? start : clock.nanoseconds());
            }
        }
    }

    /** Lets the sessions of some brokers expire, and returns those in the order of their fencing. */
    List<Integer> expire(List<Integer> brokers) {
        silence(brokers);
        var fenced = new LinkedHashSet<Integer>();
        boolean more = true;
        while (more) {
            more = commit(replication.maybeFenceOneStaleBroker());
            brokers.stream().filter(id -> !cluster.isUnfenced(id)).forEach(fenced::add);
        }
        return List.copyOf(fenced);
    }

    /**
     * Registers the same process "again", or a new one. That names its previous epoch after a "clean"
     * shutdown, none after an "unclean" one, and an earlier epoch if its disk is "old".
     */
    String register(int broker, String how) {
        long before = epoch(broker);
        var request = new BrokerRegistrationRequestData().setBrokerId(broker).setClusterId(CLUSTER)
            .setLogDirs(List.of(new Uuid(1, broker)))
            .setPreviousBrokerEpoch(how.equals("clean") ? before : how.equals("old") ? Math.max(before - 1, -1) : -1)
            .setIncarnationId(how.equals("again") ? cluster.registration(broker).incarnationId() : new Uuid(2, ++incarnations));
        request.features().add(new BrokerRegistrationRequestData.Feature().setName(MetadataVersion.FEATURE_NAME)
            .setMinSupportedVersion(VERSION).setMaxSupportedVersion(VERSION));
        var finalized = new FinalizedControllerFeatures(Map.of(MetadataVersion.FEATURE_NAME, VERSION), offset);
        try {
            long epoch = commit(cluster.registerBroker(request, offset + 1, finalized, true)).epoch();
            return epoch == before ? "epoch=kept" : "epoch=end-" + (offset - epoch);
        } catch (ApiException e) {
            return Errors.forException(e).name();
        }
    }

    String unregister(int broker) {
        commit(replication.unregisterBroker(broker));
        return "NONE";
    }

    /** Another controller becomes active. It has all records, and nothing that was only in memory. */
    String failOver() {
        cluster.deactivate();
        cluster.activate();
        return "NONE";
    }

    /** Sends the heartbeat of a broker that has read the metadata up to an offset. */
    String heartbeat(int broker, boolean wantShutDown, long read, String flag) {
        long epoch = epoch(broker) - (flag.equals("stale-epoch") ? 1 : 0);
        cluster.trackBrokerHeartbeat(broker, epoch);
        var request = new BrokerHeartbeatRequestData().setBrokerId(broker).setBrokerEpoch(epoch)
            .setCurrentMetadataOffset(read).setWantShutDown(wantShutDown).setWantFence(flag.equals("want-fence"));
        BrokerHeartbeatReply reply;
        try {
            reply = commit(replication.processBrokerHeartbeat(request, cluster.registerBrokerRecordOffset(broker).orElse(-1)));
        } catch (ApiException e) {
            return Errors.forException(e).name();
        }
        if (reply.inControlledShutdown()) {
            cluster.heartbeatManager().maybeUpdateControlledShutdownOffset(broker, offset);
        }
        return "reply=" + (reply.isFenced() ? "fenced" : "unfenced") + (reply.shouldShutDown() ? ",shut-down" : "");
    }

    String create(String topic, List<List<Integer>> assignment) {
        var wanted = new CreateTopicsRequestData.CreatableTopic().setName(topic)
            .setNumPartitions(-1).setReplicationFactor((short) -1);
        for (int i = 0; i < assignment.size(); i++) {
            partitions.add(new TopicPartition(topic, i));
            wanted.assignments().add(new CreateTopicsRequestData.CreatableReplicaAssignment()
                .setPartitionIndex(i).setBrokerIds(assignment.get(i)));
        }
        var request = new CreateTopicsRequestData();
        request.topics().add(wanted);
        var response = commit(replication.createTopics(context(ApiKeys.CREATE_TOPICS), request, Set.of()));
        topicIds.put(topic, response.topics().find(topic).topicId());
        return name(response.topics().find(topic).errorCode());
    }

    String addPartition(TopicPartition tp, List<Integer> replicas) {
        var wanted = new CreatePartitionsRequestData.CreatePartitionsTopic().setName(tp.topic()).setCount(tp.partition() + 1)
            .setAssignments(List.of(new CreatePartitionsRequestData.CreatePartitionsAssignment().setBrokerIds(replicas)));
        var response = commit(replication.createPartitions(context(ApiKeys.CREATE_PARTITIONS), List.of(wanted)));
        partitions.add(partitions.indexOf(new TopicPartition(tp.topic(), tp.partition() - 1)) + 1, tp);
        return name(response.get(0).errorCode());
    }

    String delete(String topic) {
        partitions.removeIf(tp -> tp.topic().equals(topic));
        Uuid id = topicIds.get(topic);
        return commit(replication.deleteTopics(context(ApiKeys.DELETE_TOPICS), List.of(id))).get(id).error().name();
    }

    /**
     * Sends the leader's AlterPartition request. The flag names an epoch that is out of date, or is
     * "recovering". For a deleted partition, the first broker of the ISR sends it.
     */
    String alter(TopicPartition tp, List<Integer> isr, String flag) {
        var now = partition(tp);
        int leader = now == null ? isr.get(0) : now.leader;
        var recovery = flag.equals("recovering") ? LeaderRecoveryState.RECOVERING : LeaderRecoveryState.RECOVERED;
        var change = new AlterPartitionRequestData.PartitionData().setPartitionIndex(tp.partition())
            .setLeaderRecoveryState(recovery.value());
        if (now != null) {
            change.setLeaderEpoch(now.leaderEpoch - (flag.equals("stale-leader-epoch") ? 1 : 0))
                .setPartitionEpoch(now.partitionEpoch - (flag.equals("stale-partition-epoch") ? 1 : 0));
        }
        for (int id : isr) {
            change.newIsrWithEpochs().add(new AlterPartitionRequestData.BrokerState().setBrokerId(id)
                .setBrokerEpoch(epoch(id) - (flag.equals("stale-replica-epoch") ? 1 : 0)));
        }
        var request = new AlterPartitionRequestData().setBrokerId(leader)
            .setBrokerEpoch(epoch(leader) - (flag.equals("stale-broker-epoch") ? 1 : 0))
            .setTopics(List.of(new AlterPartitionRequestData.TopicData()
                .setTopicId(topicIds.get(tp.topic())).setPartitions(List.of(change))));
        try {
            var response = commit(replication.alterPartition(context(ApiKeys.ALTER_PARTITION), request));
            return name(response.topics().get(0).partitions().get(0).errorCode());
        } catch (ApiException e) {
            return Errors.forException(e).name();
        }
    }

    /** Starts or replaces a reassignment, or cancels it if the target is null. */
    String reassign(TopicPartition tp, List<Integer> target) {
        var request = new AlterPartitionReassignmentsRequestData().setTopics(List.of(
            new AlterPartitionReassignmentsRequestData.ReassignableTopic().setName(tp.topic()).setPartitions(List.of(
                new AlterPartitionReassignmentsRequestData.ReassignablePartition()
                    .setPartitionIndex(tp.partition()).setReplicas(target)))));
        var response = commit(replication.alterPartitionReassignments(request));
        return name(response.responses().get(0).partitions().get(0).errorCode());
    }

    String elect(TopicPartition tp, ElectionType type) {
        var records = new ArrayList<ApiMessageAndVersion>();
        var error = replication.electLeader(tp.topic(), tp.partition(), type, records);
        return commit(ControllerResult.of(records, error)).error().name();
    }

    String balanceLeaders() {
        commit(replication.maybeBalancePartitionLeaders());
        return "NONE";
    }

    String electUncleanLeaders() {
        commit(replication.maybeElectUncleanLeaders());
        return "NONE";
    }

    /** Sets a config, or deletes it if the value is null. */
    String configure(ConfigResource resource, String key, String value) {
        Map.Entry<OpType, String> op = new AbstractMap.SimpleEntry<>(value == null ? OpType.DELETE : OpType.SET, value);
        return commit(configs.incrementalAlterConfig(resource, Map.of(key, op), false)).error().name();
    }
}
