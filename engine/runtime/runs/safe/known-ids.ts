// The module stores only the hash of an id, so it cannot tell that “INV-7” is the paid “inv-7”. The database therefore keeps each id’s first
// spelling. A restore or a new deployment lacks some of those, so the usual other spellings are also looked up on chain.

import { keccak256, stringToBytes } from 'viem'
import type { AccountRow } from '../../../../bricks/kit/definition/account'
import { foldId, respelledRefusal } from '../../../../bricks/kit/safe/spelling'
import type { BlockRef, Chain } from '../../../interfaces'
import type { HeldRow } from '../../../protocol/settle/safe-batch/fit-rows'
import { jobKeyOf } from '../../../protocol/settle/safe-batch/item-keys'
import type { RuntimeDeps } from '../../deps'
import type { ListJob } from './list-job'
import { readKeys } from './read-module'

/** The folded form of an id → its first spelling. */
type KnownIds = ReadonlyMap<string, string>

const SIGNED = 'was paid or signed for payment before'
const MAX_PADDED_DIGITS = 10

const fold = ({ list }: ListJob, id = ''): string => foldId(id, list.isCaseSensitive)
/** The two ways of folding are stored apart, because an owner can change from one to the other. */
const scopeOf = ({ account, list }: ListJob): string => `${jobKeyOf(account)}${list.isCaseSensitive ? '/exact' : ''}`

/** Loads the first spelling of each listed id that has one. */
export const loadKnownIds = ({ store }: RuntimeDeps, job: ListJob): Promise<KnownIds> =>
  store.knownIds(
    job.run.deploymentId,
    scopeOf(job),
    job.list.rows.map(({ id }) => fold(job, id)),
  )

function refuseByKnown(job: ListJob, known: KnownIds, row: AccountRow): HeldRow[] {
  const { id = '' } = row
  const first = known.get(fold(job, id)) ?? id
  return first === id ? [] : [{ ...row, refusal: respelledRefusal(id, first, SIGNED) }]
}

/** Stores the spellings of these rows, and returns the rows for which a concurrent run has stored another one first. */
export async function claimSpellings(
  { store }: RuntimeDeps,
  job: ListJob,
  known: KnownIds,
  rows: readonly AccountRow[],
): Promise<HeldRow[]> {
  const added = rows.map(({ id = '' }) => ({ folded: fold(job, id), id })).filter(({ folded }) => !known.has(folded))
  if (added.length === 0) return []
  const stored = await store.addKnownIds(job.run.deploymentId, scopeOf(job), added)
  return rows.flatMap((row) => refuseByKnown(job, stored, row))
}

/** Returns those of the unpaid rows whose id is another spelling of one that was paid or signed. */
export async function findRespelled(
  chain: Chain,
  at: BlockRef,
  job: ListJob,
  known: KnownIds,
  unpaid: readonly AccountRow[],
): Promise<HeldRow[]> {
  const listed = new Map<string, string[]>()
  for (const { id } of job.list.rows) if (id !== undefined) listed.set(fold(job, id), [...(listed.get(fold(job, id)) ?? []), id])
  const probes = unpaid.map((row) => {
    const { id = '' } = row
    const folded = fold(job, id)
    const others = [...new Set([...(listed.get(folded) ?? []), ...usualSpellings(id)])].filter(
      (other) => other !== id && fold(job, other) === folded,
    )
    return { row, id, others: others.map((other) => ({ other, key: keccak256(stringToBytes(other)) })) }
  })
  const used = await readKeys(
    chain,
    job.account,
    probes.flatMap(({ others }) => others.map(({ key }) => key)),
    at,
  )
  return probes.flatMap(({ row, id, others }) => {
    const paid = others.find(({ key }) => used.has(key))
    return paid ? { ...row, refusal: respelledRefusal(id, paid.other, 'is paid or marked as done') } : refuseByKnown(job, known, row)
  })
}

function usualSpellings(id: string): string[] {
  const [tidy, lower] = [foldId(id, true), foldId(id, false)]
  const cases = [tidy, lower, tidy.toUpperCase(), lower.charAt(0).toUpperCase() + lower.slice(1)]
  const padded = /^\d+$/.test(lower)
    ? [`${lower}.0`, ...Array.from({ length: MAX_PADDED_DIGITS }, (_, at) => lower.padStart(at + 1, '0'))]
    : []
  return [...cases, ...padded, id.trim(), `${tidy} `, ` ${tidy}`, `${tidy}\r`, tidy.normalize('NFD')]
}
