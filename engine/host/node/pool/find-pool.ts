import path from 'node:path'
import * as z from 'zod'
import { Fault } from '../../../../bricks/kit'
import { describeNetworkError } from '../../../adapters/json-rpc/network-errors'
import { type PoolLocation, poolSchema } from '../../../adapters/nodes/protocol'
import type { PoolBond } from '../../../protocol/settle/pool'
import { readPrivateJson, writePrivateJson } from '../files'
import type { NodeFolder } from '../folder'

const TIMEOUT_MS = 15_000
const MAX_RESPONSE_BYTES = 16 * 1024 * 1024

const POOL_FLAG_HINT = 'Ask the installation’s admin for its pool, and add --pool eip155:N:0x….'

/** Parses the value of `--pool`. @throws {Fault} `settings_invalid`. */
export function parsePool(text: string): PoolLocation {
  const [, chain, address] = /^(.*):([^:]*)$/.exec(text.trim()) ?? []
  const pool = poolSchema.safeParse({ chain, address }).data
  if (pool) return pool
  throw new Fault('settings_invalid', '--pool is not a chain id with an address.', { remedy: 'Write it as --pool eip155:1:0x….' })
}

/** Requests the pool that an installation names. It follows no redirect, which could lead into the operator’s network. @throws {Fault} `node_pool_unknown`. */
export async function fetchPool(at: string): Promise<PoolLocation> {
  const unknown = (problem: string, remedy = POOL_FLAG_HINT, retry = false) =>
    new Fault('node_pool_unknown', `${at} ${problem}.`, { remedy, retry })
  let body: unknown
  try {
    const response = await fetch(`${at}/api/v1/operators`, { redirect: 'manual', signal: AbortSignal.timeout(TIMEOUT_MS) })
    const { ok, status } = response
    if (!ok)
      throw unknown(`does not tell its pool: it responded with HTTP status ${status}`, POOL_FLAG_HINT, status >= 500 || status === 429)
    let size = 0
    const bounded = new TransformStream<Uint8Array, Uint8Array>({
      transform(chunk, output) {
        size += chunk.length
        if (size > MAX_RESPONSE_BYTES) output.error(unknown('sent too large a response'))
        else output.enqueue(chunk)
      },
    })
    body = await new Response(response.body?.pipeThrough(bounded)).json()
  } catch (error) {
    throw error instanceof Fault
      ? error
      : unknown(describeNetworkError(error), 'Check the URL in --at, and that the installation runs.', true)
  }
  const listed = z.object({ pool: poolSchema.nullable() }).safeParse(body).data
  if (!listed) throw unknown('did not respond like a Phat Bricks installation', 'Check the URL in --at.')
  if (!listed.pool) throw unknown('has no open pool', 'Ask its admin to add your node’s address as an operator instead.')
  return listed.pool
}

const fileOf = ({ paths }: Pick<NodeFolder, 'paths'>): string => path.join(paths.dir, 'pool.json')

const joinedSchema = poolSchema.extend({ hasBond: z.boolean().default(true) }).nullable()

/** Returns the pool that this node last joined, so that it can leave even if the installation is gone. */
export const readJoinedPool = (folder: Pick<NodeFolder, 'paths'>) => readPrivateJson(fileOf(folder), joinedSchema, null)

/** Whether a key with this status can be slashed. */
export const isBonded = (status: PoolBond['status']): boolean => status === 'active' || status === 'leaving'

/** Records the status of the node’s key in a pool. Having no bond in one pool says nothing about another that the node joined. */
export function recordBond(folder: Pick<NodeFolder, 'paths'>, { chain, address }: PoolLocation, status: PoolBond['status']): void {
  const joined = readJoinedPool(folder)
  const hasBond = isBonded(status)
  if (hasBond || (joined?.chain === chain && joined.address === address)) writePrivateJson(fileOf(folder), { chain, address, hasBond })
}

const checkFileOf = ({ paths }: Pick<NodeFolder, 'paths'>): string => path.join(paths.dir, 'bond-check.json')

/** Whether the node has looked for its key’s bond since its journal began. A rollback begins the journal again. */
export const isBondChecked = (folder: Pick<NodeFolder, 'paths'>, journalSinceMs: number): boolean =>
  readPrivateJson(checkFileOf(folder), z.object({ journalSinceMs: z.number() }).nullable(), null)?.journalSinceMs === journalSinceMs

/** Records a completed check, so that a restart does not depend on the pool’s chain. */
export const recordBondCheck = (folder: Pick<NodeFolder, 'paths'>, journalSinceMs: number): void =>
  writePrivateJson(checkFileOf(folder), { journalSinceMs })
