package org.apache.kafka.clients.consumer;

import java.util.*;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.protocol.Errors;

/** The lists in a recording. */
final class Text {
    private Text() {}

    static String list(Collection<?> items) {
        return items.isEmpty() ? "-" : items.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    static String partitions(Collection<TopicPartition> partitions) {
        return list(partitions.stream().map(TopicPartition::partition).sorted().toList());
    }

    /** A partition's error, or else an offset and its epoch. */
    static String offset(int partition, short error, long offset, int epoch) {
        return "p" + partition + (error != 0 ? ":" + Errors.forCode(error) : "@" + offset + "/" + epoch);
    }

    /** A word for each item, sorted, and each after a space. */
    static <T> String words(Collection<T> items, Function<T, String> word) {
        return items.stream().map(item -> " " + word.apply(item)).sorted().collect(Collectors.joining());
    }
}
