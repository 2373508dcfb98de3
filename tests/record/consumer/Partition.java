package org.apache.kafka.clients.consumer;

import java.nio.ByteBuffer;
import java.util.*;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.FetchResponseData.AbortedTransaction;
import org.apache.kafka.common.record.*;

/** A partition's leader and log, with transactions, compaction, retention and truncation. */
final class Partition {
    /** kind is d for data, t for data of a transaction, and c or a for a marker. offsets are those that compaction has left. */
    record Batch(char kind, int producer, int epoch, long base, long last, List<Long> offsets) {
        void write(ByteBuffer bytes) {
            if (kind == 'c' || kind == 'a') {
                var marker = new EndTransactionMarker(kind == 'c' ? ControlRecordType.COMMIT : ControlRecordType.ABORT, 0);
                MemoryRecords.writeEndTransactionalMarker(bytes, base, 0, epoch, producer, (short) 0, marker);
                return;
            }
            boolean plain = kind == 'd';
            var builder = MemoryRecords.builder(bytes, RecordBatch.MAGIC_VALUE_V2, Compression.NONE, TimestampType.CREATE_TIME, base, 0,
                plain ? -1 : producer, (short) (plain ? -1 : 0), plain ? -1 : 0, !plain, epoch);
            offsets.forEach(offset -> builder.appendWithOffset(offset, 0, null, new byte[1]));
            builder.overrideLastOffset(last);
            builder.close();
        }

        @Override
        public String toString() {
            String gaps = offsets.size() > last - base ? "" : "=" + Text.list(offsets).replace(',', '+');
            return "" + kind + producer + "/" + epoch + "@" + base + "-" + last + gaps;
        }
    }

    int leader;
    int epoch;
    long start;
    private final List<Batch> batches = new ArrayList<>();

    long end() {
        return batches.isEmpty() ? start : batches.getLast().last + 1;
    }

    long visibleEnd(boolean readCommitted) {
        return readCommitted ? Math.max(start, open(null).values().stream().min(Long::compare).orElse(end())) : end();
    }

    /** The first offsets of the open transactions, by producer. Those that were aborted go to the map given, by their marker's offset. */
    private Map<Integer, Long> open(Map<Long, AbortedTransaction> aborted) {
        Map<Integer, Long> open = new TreeMap<>();
        for (Batch batch : batches) {
            if (batch.kind == 't') {
                open.putIfAbsent(batch.producer, batch.base);
            } else if (batch.kind != 'd') {
                long first = open.remove(batch.producer);
                if (batch.kind == 'a' && aborted != null) {
                    aborted.put(batch.base, new AbortedTransaction().setProducerId(batch.producer).setFirstOffset(first));
                }
            }
        }
        return open;
    }

    List<AbortedTransaction> aborted(long from, long last) {
        TreeMap<Long, AbortedTransaction> aborted = new TreeMap<>();
        open(aborted);
        return aborted.tailMap(from).values().stream().filter(transaction -> transaction.firstOffset() <= last).toList();
    }

    void append(Random random, boolean transactions) {
        int producer = transactions ? random.nextInt(3) : 0;
        boolean ends = open(null).containsKey(producer) && random.nextInt(3) > 0;
        char kind = producer == 0 ? 'd' : !ends ? 't' : random.nextBoolean() ? 'c' : 'a';
        long base = end();
        long last = base + (ends ? 0 : random.nextInt(3));
        List<Long> offsets = new ArrayList<>();
        for (long offset = base; offset <= last; offset++) {
            offsets.add(offset);
        }
        if (last > base && random.nextInt(8) == 0) {
            offsets.remove(random.nextInt(offsets.size()));
        }
        batches.add(new Batch(kind, producer, epoch, base, last, offsets));
    }

    List<Batch> read(long from, boolean readCommitted, int count) {
        long end = visibleEnd(readCommitted);
        return batches.stream().filter(batch -> batch.last >= from && batch.last < end).limit(count).toList();
    }

    /** An unclean election loses the last batches. */
    void truncate(int count) {
        for (; count > 0 && !batches.isEmpty() && batches.getLast().base >= start; count--) {
            batches.removeLast();
        }
    }

    int epochAt(long offset) {
        return batches.stream().filter(batch -> batch.last >= offset).mapToInt(Batch::epoch).findFirst().orElse(epoch);
    }

    /** The latest epoch in the log that is not after the given one. */
    int floorEpoch(int wanted) {
        return wanted >= epoch ? epoch : batches.stream().mapToInt(Batch::epoch).filter(e -> e <= wanted).max().orElse(wanted);
    }

    long endOfEpoch(int wanted) {
        return batches.stream().filter(batch -> batch.epoch > wanted).mapToLong(Batch::base).findFirst().orElse(end());
    }
}
