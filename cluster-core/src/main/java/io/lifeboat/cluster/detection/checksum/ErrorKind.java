package io.lifeboat.cluster.detection.checksum;

/** The kinds of errors in bytes. */
public enum ErrorKind {
  ONE_BIT,
  /** Two different bits flip. */
  TWO_BITS,
  /** In a run of neighbouring bits the first and the last flip, and those between at random. */
  BURST,
  /** Two bytes are swapped. */
  SWAPPED_BYTES,
  /** Two blocks of equal length that do not overlap are swapped. */
  SWAPPED_BLOCKS,
  /** A page is filled with zeros, or a quarter of an input shorter than four pages. */
  ZEROED_PAGE,
  /** The bytes are overwritten with data that was meant for another location. */
  MISDIRECTED_WRITE
}
