package io.intarsia.store.error;

/** The machine computed something wrong: bytes just compressed do not decompress to the same. */
public final class FaultyMachineException extends StoreException {
  public FaultyMachineException() {
    super(
        "data that was just compressed does not decompress to the same bytes, so it was not stored:"
            + " the memory or the processor of this machine is faulty");
  }
}
