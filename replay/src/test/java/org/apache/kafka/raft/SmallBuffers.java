package org.apache.kafka.raft;

import java.nio.ByteBuffer;
import org.apache.kafka.common.memory.MemoryPool;

/** Kafka asks for 8 MiB for each batch, and keeps that until the commit. It enlarges a smaller buffer when it needs to. */
final class SmallBuffers implements MemoryPool {
    private static final int SIZE = 16 * 1024;

    @Override
    public ByteBuffer tryAllocate(int sizeBytes) {
        return ByteBuffer.allocate(Math.min(sizeBytes, SIZE));
    }

    @Override
    public void release(ByteBuffer previouslyAllocated) {
        // The garbage collector takes it.
    }

    @Override
    public long size() {
        return Long.MAX_VALUE;
    }

    @Override
    public long availableMemory() {
        return Long.MAX_VALUE;
    }

    @Override
    public boolean isOutOfMemory() {
        return false;
    }
}
