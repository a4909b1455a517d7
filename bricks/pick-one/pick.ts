import { sha256 } from '@noble/hashes/sha2.js'
import { bytesToHex, utf8ToBytes } from '@noble/hashes/utils.js'
import { type AgreeRule, canonicalJson } from '../kit'

/**
 * Picks the most common value if more than `f` workers report it, because one of them is then honest. Smaller groups get no preference, or
 * two colluding workers would win every run in which the honest values all differ. Ties go to the worker with the lowest hash of the run’s
 * id and its address. The hash leaves out the value, so that a worker cannot search for a winning one.
 */
export const pickOne: AgreeRule<object> = (votes, _config, { n, f, q }, _inputTypes, run = '') => {
  const reported = votes.flatMap(({ worker, inputs: { value } }) =>
    value === undefined ? [] : [{ worker, value, key: canonicalJson(value), rank: bytesToHex(sha256(utf8ToBytes(`${run}/${worker}`))) }],
  )
  const supportOf = ({ key }: { key: string }) => {
    const count = reported.filter((other) => other.key === key).length
    return count > f ? count : 0
  }
  const [picked] = reported.toSorted((a, b) => supportOf(b) - supportOf(a) || (a.rank < b.rank ? -1 : 1))
  // Honest values differ by design, so every worker with a value is an inlier and gets no strike.
  const judgements = votes.map(({ worker, inputs }) => ({ worker, inlier: inputs.value !== undefined, offPercent: null }))
  if (picked && reported.length >= q) return { ok: true, outputs: { value: picked.value }, judgements }
  const message = `${reported.length} of ${n} workers had a value; ${q} are needed.`
  return { ok: false, message, got: reported.length, need: q, judgements }
}
