import { mixBits } from '../../../bricks/kit/numbers/hash-text'

/** A whole number in [−range, range] for a lattice point; pure. */
export function latticeNoise(seed: number, point: number, range: number): number {
  const low = mixBits(seed ^ mixBits(point | 0) ^ mixBits(Math.floor(point / 0x1_0000_0000)))
  return Math.floor((low / 0x1_0000_0000) * (2 * range + 1)) - range
}

/** Noise that runs smoothly from one lattice point to the next; whole numbers only, so every machine gets the same. */
export function smoothNoise(seed: number, atMs: number, stepMs: number, range: number): number {
  const point = Math.floor(atMs / stepMs)
  const into = atMs - point * stepMs
  const from = latticeNoise(seed, point, range)
  const to = latticeNoise(seed, point + 1, range)
  return from + Math.trunc(((to - from) * into) / stepMs)
}
