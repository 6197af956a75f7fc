package io.intarsia.store.error;

/** The machine computed something wrong: bytes just compressed do not decompress to the same. */
public final class FaultyMachineException extends StoreException {
  public FaultyMachineException() {
    super(
        "newly compressed data failed verification and was not stored: the memory or CPU of"
            + " this machine is faulty");
  }
}
