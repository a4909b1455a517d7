const C1 = 0x87c37b91114253d5n
const C2 = 0x4cf5ad432745937fn

const u64 = (value: bigint): bigint => BigInt.asUintN(64, value)
const rotateLeft = (value: bigint, bits: bigint): bigint => u64(value << bits) | (value >> (64n - bits))

function finalMix(value: bigint): bigint {
  const first = u64((value ^ (value >> 33n)) * 0xff51afd7ed558ccdn)
  const second = u64((first ^ (first >> 33n)) * 0xc4ceb9fe1a85ec53n)
  return second ^ (second >> 33n)
}

/** Computes the first 64 bits of MurmurHash3 (x64, 128 bits, seed 0), by which sharded IPFS folders place their entries. */
export function murmur3(bytes: Uint8Array): bigint {
  // Zero padding does not change the state, so the tail can be mixed in like a block.
  const padded = new Uint8Array(bytes.length + 16)
  padded.set(bytes)
  const view = new DataView(padded.buffer)
  let [low, high] = [0n, 0n]
  for (let at = 0; at < bytes.length; at += 16) {
    const isFullBlock = at + 16 <= bytes.length
    low ^= u64(rotateLeft(u64(view.getBigUint64(at, true) * C1), 31n) * C2)
    if (isFullBlock) low = u64((rotateLeft(low, 27n) + high) * 5n + 0x52dce729n)
    high ^= u64(rotateLeft(u64(view.getBigUint64(at + 8, true) * C2), 33n) * C1)
    if (isFullBlock) high = u64((rotateLeft(high, 31n) + low) * 5n + 0x38495ab5n)
  }
  const length = BigInt(bytes.length)
  low = u64((low ^ length) + (high ^ length))
  high = u64((high ^ length) + low)
  return u64(finalMix(low) + finalMix(high))
}
