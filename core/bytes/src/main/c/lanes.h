#ifndef INTARSIA_LANES_H
#define INTARSIA_LANES_H

#include <stddef.h>
#include <stdint.h>

// A message within a buffer. Its digest is written at 32 * index.
struct range {
  uint32_t offset;
  uint32_t length;
  uint32_t index;
};

// Compute the SHA-256 of each range. A lane that finishes takes the next range, so the longest should come first.
void sha256_avx2(const uint8_t *data, const struct range *ranges, size_t count, uint8_t *digests);
void sha256_avx512(const uint8_t *data, const struct range *ranges, size_t count, uint8_t *digests);

#endif
