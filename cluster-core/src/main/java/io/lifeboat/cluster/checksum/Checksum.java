package io.lifeboat.cluster.checksum;

/** A short value, computed from bytes, that detects changes to them. */
public interface Checksum {
  /** The name in the standard that defines it. */
  String label();

  /** The size of the value. */
  int bits();

  /** The checksum of the data, most significant byte first and no longer than its size requires. */
  byte[] of(byte[] data);
}
