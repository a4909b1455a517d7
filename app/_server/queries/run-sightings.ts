import * as z from 'zod'
import type { RunSighting } from '@/app/_schemas'
import { type ChainWatch, type EventSource, Fault, formatCount, plainValues, type Sighting, sightingSchema, subjectOf } from '@/bricks/kit'
import { eventSourceOf } from '@/bricks/kit/chains/event-sources'
import { beaconOfChain } from '@/bricks/kit/drand/beacons'
import { readRequestLog } from '@/bricks/kit/requests/read-log'
import { explainWatchMismatch, isKeyOf } from '@/engine/server'
import { bundleFacts, type ChainTrigger } from '../bundles/bundles'
import type { Database } from '../database'
import { installation } from '../installation'
import type { RunSummaryRow } from './run-amounts'
import { findChainTrigger } from './version-trigger'

/** Trigger ports that give a sighting’s position on the chain, and not its content. */
const POSITION_PORTS = ['run', 'block', 'time', 'hash', 'transaction']
/** Ports of a request’s trigger that `request` already shows. */
const REQUEST_PORTS = ['request', 'id', 'consumer']
/** The length limit of a field’s value, in characters. Anybody can emit an event of any length. */
const MAX_VALUE_LENGTH = 600

const versionsSchema = z.array(z.object({ id: z.string(), deploymentId: z.string(), n: z.int(), bundleCid: z.string() }))

/** Adds its sighting to each run that a chain triggered. The inputs of other runs may be large, and are not read. */
export async function withSightings(db: Database, runs: readonly RunSummaryRow[]): Promise<RunSummaryRow[]> {
  if (runs.length === 0) return []
  const versions = versionsSchema.parse(
    await db.$queryRaw`select r.id, deployment_id as "deploymentId", n, v.bundle_cid as "bundleCid"
      from unnest(${runs.map(({ id }) => id)}::text[], ${runs.map(({ deploymentId }) => deploymentId)}::text[],
        ${runs.map(({ version }) => version)}::int[]) as r(id, deployment_id, n)
      join deployment_version v using (deployment_id, n)`,
  )
  // One query loads all unknown bundles, so that the loop finds them in the cache.
  await bundleFacts(
    db,
    versions.map(({ bundleCid }) => bundleCid),
  )
  const triggers = new Map<string, ChainTrigger | undefined>()
  for (const version of versions) triggers.set(version.id, await findChainTrigger(db, version))
  const ids = [...triggers.keys()].filter((id) => triggers.get(id))
  if (ids.length === 0) return [...runs]
  const rows = await db.run.findMany({ where: { id: { in: ids } }, select: { id: true, triggerKey: true, input: true } })
  const views = new Map(rows.map((row) => [row.id, readSighting(triggers.get(row.id), row)?.view]))
  return runs.map(({ offChain, ...run }) => {
    const sighting = views.get(run.id)
    // A request’s run settles without a transaction when somebody else has answered first, which does not mean that it sent a message.
    return { ...run, sighting, ...(offChain && !sighting?.protocol && { offChain }) }
  })
}

interface TriggeredRun {
  triggerKey: string
  input: unknown
}

/** Returns the sighting that triggered a run, with the trigger’s output values. */
export async function viewSighting(trigger: ChainTrigger | undefined, run: TriggeredRun): Promise<RunSighting | undefined> {
  const found = readSighting(trigger, run)
  if (!trigger || !found) return undefined
  const { view, sighting, isMatch } = found
  if (!isMatch) return { ...view, fields: [] }
  if (!view.protocol || sighting.kind !== 'event') return { ...view, fields: await fieldsOf(trigger, sighting) }
  const logged = readRequestLog(view.protocol, sighting.log)
  const request = { id: logged.id, consumer: logged.consumer, round: null }
  if (logged.protocol !== 'vrf') return { ...view, request, fields: await requestFieldsOf(trigger, sighting) }
  // The trigger is not executed, since that would verify the signature again.
  const { name: beacon, isSimulated } = beaconOfChain(view.chain)
  const round = { number: logged.round, beacon, isSimulated, proof: sighting.proof ?? null }
  return { ...view, request: { ...request, round }, fields: [{ name: 'words', value: String(logged.words) }] }
}

/** Returns what kind of thing a watch waits for, and on which chain. */
export function triggerKindOf(watch: ChainWatch): Pick<RunSighting, 'kind' | 'chain' | 'protocol'> {
  const protocol = watch.kind === 'event' ? watch.requests?.protocol : undefined
  return { kind: subjectOf(watch), chain: watch.chain, ...(protocol && { protocol }) }
}

/** Returns a request’s arguments. A request that its trigger rejects has none, and the run’s reason says why. */
async function requestFieldsOf(trigger: ChainTrigger, sighting: Sighting): Promise<RunSighting['fields']> {
  try {
    return (await fieldsOf(trigger, sighting))?.filter(({ name }) => !REQUEST_PORTS.includes(name))
  } catch (error) {
    if (error instanceof Fault) return []
    throw error
  }
}

function readSighting(trigger: ChainTrigger | undefined, { triggerKey, input }: TriggeredRun) {
  const sighting = trigger && sightingSchema.safeParse(input).data
  if (!sighting) return undefined
  const { brick, config, watch } = trigger
  const { kind, block } = sighting
  const isMatch = isKeyOf(watch, sighting, triggerKey) && matchesWatch(trigger, sighting)
  const wokenBy = triggerKindOf(watch)
  const source = watch.kind === 'event' && kind === 'event' ? eventSourceOf<EventSource>(watch, sighting.log) : undefined
  // A request trigger’s subtitle is its protocol, which does not name what happened.
  const what = (isMatch && !wokenBy.protocol && (source?.label ?? brick.editor?.subtitle?.(config))) || brick.title
  const words = `${kind === 'block' ? 'Block' : `${what} in block`} ${formatCount(block.number)}`
  const transaction = kind === 'event' ? sighting.log.transaction : null
  const event = kind === 'substrate-event' && { event: { index: sighting.event.index, extrinsicIndex: sighting.event.extrinsicIndex } }
  return { sighting, isMatch, view: { ...wokenBy, kind: subjectOf(sighting), words, block, transaction, ...event } }
}

/**
 * Whether a sighting matches the watch. It is false for a sighting of an earlier version or an undecodable one, and the run’s reason says
 * which.
 */
function matchesWatch({ watch }: ChainTrigger, sighting: Sighting): boolean {
  try {
    return explainWatchMismatch(watch, sighting) === undefined
  } catch (error) {
    if (error instanceof Fault) return false
    throw error
  }
}

async function fieldsOf({ brick, config, watch }: ChainTrigger, sighting: Sighting): Promise<RunSighting['fields']> {
  const unused = { inputs: {}, failures: {}, host: {}, state: null, settled: null, remember() {}, explain() {}, note() {} }
  const outputs =
    watch.kind === 'substrate-event' && sighting.kind === 'substrate-event'
      ? watch.display(sighting.event, installation().substrateChains.get(watch.chain)?.settings.ss58Prefix)
      : await brick.execute?.({ ...unused, config, trigger: sighting, nowMs: sighting.block.timeMs })
  return Object.entries(plainValues(outputs ?? {}))
    .filter(([name]) => !POSITION_PORTS.includes(name))
    .map(([name, value]) => {
      const text = typeof value === 'string' ? value : JSON.stringify(value)
      return { name, value: text.length > MAX_VALUE_LENGTH ? `${text.slice(0, MAX_VALUE_LENGTH)}…` : text }
    })
}
