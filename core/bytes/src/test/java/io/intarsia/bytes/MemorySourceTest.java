package io.intarsia.bytes;

class MemorySourceTest extends ByteSourceContract {
  @Override
  protected ByteSource create(byte[] model) {
    return new MemorySource("memory", model);
  }
}
