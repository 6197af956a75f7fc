// The native methods of io.intarsia.bytes.sha256.NativeKernels. This file uses no instructions beyond baseline x86-64.
#include "lanes.h"

#include <cpuid.h>
#include <jni.h>

JNIEXPORT jboolean JNICALL Java_io_intarsia_bytes_sha256_NativeKernels_hasShaInstructions(JNIEnv *env, jclass type) {
  unsigned eax, ebx, ecx, edx;
  return __get_cpuid_count(7, 0, &eax, &ebx, &ecx, &edx) && (ebx & bit_SHA);
}

// The built-in also checks that the operating system saves the registers.
JNIEXPORT jint JNICALL Java_io_intarsia_bytes_sha256_NativeKernels_maxLanes(JNIEnv *env, jclass type) {
  if (!__builtin_cpu_supports("avx2")) {
    return 0;
  }
  return __builtin_cpu_supports("avx512f") && __builtin_cpu_supports("avx512bw") ? 16 : 8;
}

JNIEXPORT jboolean JNICALL Java_io_intarsia_bytes_sha256_NativeKernels_hash(
    JNIEnv *env, jclass type, jint lanes, jbyteArray data_array, jintArray range_array, jbyteArray digest_array) {
  size_t count = (size_t)(*env)->GetArrayLength(env, range_array) * sizeof(jint) / sizeof(struct range);
  uint8_t *data = (*env)->GetPrimitiveArrayCritical(env, data_array, NULL);
  struct range *ranges = data ? (*env)->GetPrimitiveArrayCritical(env, range_array, NULL) : NULL;
  uint8_t *digests = ranges ? (*env)->GetPrimitiveArrayCritical(env, digest_array, NULL) : NULL;
  if (digests) {
    (lanes == 16 ? sha256_avx512 : sha256_avx2)(data, ranges, count, digests);
    (*env)->ReleasePrimitiveArrayCritical(env, digest_array, digests, 0);
  }
  if (ranges) {
    (*env)->ReleasePrimitiveArrayCritical(env, range_array, ranges, JNI_ABORT);
  }
  if (data) {
    (*env)->ReleasePrimitiveArrayCritical(env, data_array, data, JNI_ABORT);
  }
  return digests != NULL;
}
