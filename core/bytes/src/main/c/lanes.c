// Multi-buffer SHA-256 (FIPS 180-4): each 32-bit lane of a vector works on its own message.
// This file is compiled twice, for AVX2 and for AVX-512.
#include "lanes.h"

#include <immintrin.h>
#include <stdbool.h>
#include <string.h>

#ifdef __AVX512BW__
#define LANES 16
#define ENTRY_POINT sha256_avx512
#define INTRINSIC(name) _mm512_##name
typedef __m512i raw_vector;
#else
#define LANES 8
#define ENTRY_POINT sha256_avx2
#define INTRINSIC(name) _mm256_##name
typedef __m256i raw_vector;
#endif

#define BLOCK_BYTES 64

typedef uint32_t words __attribute__((vector_size(4 * LANES)));

static const uint32_t INITIAL_STATE[8] = {
    0x6a09e667, 0xbb67ae85, 0x3c6ef372, 0xa54ff53a, 0x510e527f, 0x9b05688c, 0x1f83d9ab, 0x5be0cd19,
};

static const uint32_t ROUND_CONSTANTS[64] = {
    0x428a2f98, 0x71374491, 0xb5c0fbcf, 0xe9b5dba5, 0x3956c25b, 0x59f111f1, 0x923f82a4, 0xab1c5ed5,
    0xd807aa98, 0x12835b01, 0x243185be, 0x550c7dc3, 0x72be5d74, 0x80deb1fe, 0x9bdc06a7, 0xc19bf174,
    0xe49b69c1, 0xefbe4786, 0x0fc19dc6, 0x240ca1cc, 0x2de92c6f, 0x4a7484aa, 0x5cb0a9dc, 0x76f988da,
    0x983e5152, 0xa831c66d, 0xb00327c8, 0xbf597fc7, 0xc6e00bf3, 0xd5a79147, 0x06ca6351, 0x14292967,
    0x27b70a85, 0x2e1b2138, 0x4d2c6dfc, 0x53380d13, 0x650a7354, 0x766a0abb, 0x81c2c92e, 0x92722c85,
    0xa2bfe8a1, 0xa81a664b, 0xc24b8b70, 0xc76c51a3, 0xd192e819, 0xd6990624, 0xf40e3585, 0x106aa070,
    0x19a4c116, 0x1e376c08, 0x2748774c, 0x34b0bcb5, 0x391c0cb3, 0x4ed8aa4a, 0x5b9cca4f, 0x682e6ff3,
    0x748f82ee, 0x78a5636f, 0x84c87814, 0x8cc70208, 0x90befffa, 0xa4506ceb, 0xbef9a3f7, 0xc67178f2,
};

static inline words rotate(words x, int bits) { return x >> bits | x << (32 - bits); }

static inline __m128i load(const uint8_t *bytes) { return _mm_loadu_si128((const __m128i *)bytes); }

// Concatenates four big-endian words from every fourth input.
static inline raw_vector load_row(const uint8_t *const *inputs, size_t offset) {
  const __m128i byte_swap = _mm_setr_epi8(3, 2, 1, 0, 7, 6, 5, 4, 11, 10, 9, 8, 15, 14, 13, 12);
  __m256i low = _mm256_inserti128_si256(_mm256_castsi128_si256(load(inputs[0] + offset)), load(inputs[4] + offset), 1);
#if LANES == 16
  __m512i row = _mm512_inserti32x4(_mm512_castsi256_si512(low), load(inputs[8] + offset), 2);
  row = _mm512_inserti32x4(row, load(inputs[12] + offset), 3);
  return _mm512_shuffle_epi8(row, _mm512_broadcast_i32x4(byte_swap));
#else
  return _mm256_shuffle_epi8(low, _mm256_broadcastsi128_si256(byte_swap));
#endif
}

// Transposes four words of each input, so that out[i] has word i of all of them.
static inline void load_words(words out[4], const uint8_t *const inputs[LANES], size_t offset) {
  raw_vector a = load_row(inputs, offset), b = load_row(inputs + 1, offset);
  raw_vector c = load_row(inputs + 2, offset), d = load_row(inputs + 3, offset);
  raw_vector ab_low = INTRINSIC(unpacklo_epi32)(a, b), ab_high = INTRINSIC(unpackhi_epi32)(a, b);
  raw_vector cd_low = INTRINSIC(unpacklo_epi32)(c, d), cd_high = INTRINSIC(unpackhi_epi32)(c, d);
  out[0] = (words)INTRINSIC(unpacklo_epi64)(ab_low, cd_low);
  out[1] = (words)INTRINSIC(unpackhi_epi64)(ab_low, cd_low);
  out[2] = (words)INTRINSIC(unpacklo_epi64)(ab_high, cd_high);
  out[3] = (words)INTRINSIC(unpackhi_epi64)(ab_high, cd_high);
}

// Processes one block of each input. The names are those of FIPS 180-4, section 6.2.2.
static inline void compress(words state[8], const uint8_t *const inputs[LANES], size_t offset) {
  words w[16];
#pragma GCC unroll 4
  for (size_t t = 0; t < 16; t += 4) {
    load_words(w + t, inputs, offset + 4 * t);
  }
  words a = state[0], b = state[1], c = state[2], d = state[3], e = state[4], f = state[5], g = state[6], h = state[7];
  const uint32_t *k = ROUND_CONSTANTS;
  __asm__("" : "+r"(k)); // otherwise GCC builds each constant in a register, which is slower than loading it
#pragma GCC unroll 64
  for (int t = 0; t < 64; t++) {
    if (t >= 16) {
      words x = w[(t - 15) % 16], y = w[(t - 2) % 16];
      w[t % 16] += (rotate(x, 7) ^ rotate(x, 18) ^ x >> 3) + w[(t - 7) % 16] + (rotate(y, 17) ^ rotate(y, 19) ^ y >> 10);
    }
    words t1 = h + (rotate(e, 6) ^ rotate(e, 11) ^ rotate(e, 25)) + ((e & f) ^ (~e & g)) + k[t] + w[t % 16];
    words t2 = (rotate(a, 2) ^ rotate(a, 13) ^ rotate(a, 22)) + (b ^ ((a ^ b) & (b ^ c)));
    h = g, g = f, f = e, e = d + t1, d = c, c = b, b = a, a = t1 + t2;
  }
  state[0] += a, state[1] += b, state[2] += c, state[3] += d, state[4] += e, state[5] += f, state[6] += g, state[7] += h;
}

// A lane reads its message's whole blocks in place, and then a padded copy of the rest.
struct lane {
  const struct range *range; // NULL if the lane is idle
  const uint8_t *input;
  size_t remaining; // bytes at input, a multiple of the block size
  bool is_padded;
  uint8_t tail[2 * BLOCK_BYTES];
};

static void start(struct lane *lane, const uint8_t *data, const struct range *range) {
  lane->range = range;
  lane->input = data + range->offset;
  lane->remaining = range->length - range->length % BLOCK_BYTES;
  lane->is_padded = false;
}

static void pad(struct lane *lane) {
  size_t rest = lane->range->length % BLOCK_BYTES;
  uint64_t bits = __builtin_bswap64(8 * (uint64_t)lane->range->length);
  lane->remaining = rest + 1 + sizeof bits <= BLOCK_BYTES ? BLOCK_BYTES : 2 * BLOCK_BYTES;
  memset(lane->tail, 0, sizeof lane->tail);
  memcpy(lane->tail, lane->input, rest);
  lane->tail[rest] = 0x80;
  memcpy(lane->tail + lane->remaining - sizeof bits, &bits, sizeof bits);
  lane->input = lane->tail;
  lane->is_padded = true;
}

// Runs all lanes until one of them needs more input. Returns false if all are idle.
static bool advance(struct lane lanes[LANES], words state[8]) {
  const struct lane *shortest = NULL;
  for (int i = 0; i < LANES; i++) {
    if (lanes[i].range && (!shortest || lanes[i].remaining < shortest->remaining)) {
      shortest = &lanes[i];
    }
  }
  if (!shortest) {
    return false;
  }
  size_t length = shortest->remaining;
  const uint8_t *spare_input = shortest->input; // idle lanes compute too, and need readable memory
  const uint8_t *inputs[LANES];
  for (int i = 0; i < LANES; i++) {
    inputs[i] = lanes[i].range ? lanes[i].input : spare_input;
    if (lanes[i].range) {
      lanes[i].input += length;
      lanes[i].remaining -= length;
    }
  }
  for (size_t offset = 0; offset < length; offset += BLOCK_BYTES) {
    compress(state, inputs, offset);
  }
  return true;
}

void ENTRY_POINT(const uint8_t *data, const struct range *ranges, size_t count, uint8_t *digests) {
  struct lane lanes[LANES] = {{0}};
  words state[8] = {{0}};
  size_t next = 0;
  do {
    for (int i = 0; i < LANES; i++) {
      struct lane *lane = &lanes[i];
      if (lane->range && lane->remaining == 0 && lane->is_padded) {
        for (size_t word = 0; word < 8; word++) {
          uint32_t big_endian = __builtin_bswap32(state[word][i]);
          memcpy(digests + 32 * (size_t)lane->range->index + 4 * word, &big_endian, 4);
        }
        lane->range = NULL;
      }
      if (!lane->range && next < count) {
        start(lane, data, &ranges[next++]);
        for (size_t word = 0; word < 8; word++) {
          state[word][i] = INITIAL_STATE[word];
        }
      }
      if (lane->range && lane->remaining == 0) {
        pad(lane);
      }
    }
  } while (advance(lanes, state));
}
