import path from 'node:path'
import { print } from '../../engine/bench/print'
import { PHAT } from '../instance'

const beside = process.env.PHAT_BENCH_BESIDE

/** The `phat` executables to measure: this version’s, and that of the version in PHAT_BENCH_BESIDE. */
export const VERSIONS = [PHAT, ...(beside ? [path.join(beside, 'phat.mjs')] : [])]

/** Prints a figure of this version, and beside it the other version’s and their ratio. */
export function printRatio(name: string, [own = Number.NaN, other]: readonly number[], unit: string, digits = 0): void {
  const format = (value: number) => `${value.toFixed(digits)} ${unit}`.trim()
  print(name, format(own), other === undefined ? '' : `the other version: ${format(other)}, ratio ${(own / other).toFixed(2)}`)
}
