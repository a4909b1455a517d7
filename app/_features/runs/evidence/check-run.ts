import { keccak256, parseUnits, recoverAddress } from 'viem'
import type { Run, RunSettlement } from '@/app/_schemas'
import { canonicalJson } from '@/bricks/kit'
import {
  decodeFeedWrites,
  digestOfReport,
  type FeedReport,
  OUTCOME_SLOT,
  observationHash,
  observationSchema,
  type RunView,
  runIdOf,
  verifyObservation,
} from '@/engine/core'
import { attestationKey, type Check, type RunChecks } from './member-checks'

const VALID: Check = { state: 'valid' }
const invalid = (why: string): Check => ({ state: 'invalid', why })

/**
 * Verifies the signatures of an API reply in the browser: each observation against its worker’s key and the value that the page shows, and
 * each attestation against its worker’s key and the signed report.
 */
export async function checkRun(run: Run, view: RunView): Promise<RunChecks> {
  const members = new Set(view.members.map(({ address }) => address))
  const observations = Object.fromEntries(run.observations.map((row) => [row.worker, checkObservation(row, run, view, members)]))
  const reports = new Map(run.settlements.map((settlement) => [settlement.slot, settlement]))
  const attestations = Object.fromEntries(
    await Promise.all(
      run.attestations.map(
        async (row) =>
          [attestationKey(row.worker, row.slot), await checkAttestation(row, run, reports.get(row.slot), view, members)] as const,
      ),
    ),
  )
  const all = [...Object.values(observations), ...Object.values(attestations)]
  const invalidCount = all.filter(({ state }) => state === 'invalid').length
  return { observations, attestations, valid: all.length - invalidCount, invalid: invalidCount }
}

function checkObservation(row: Run['observations'][number], run: Run, view: RunView, members: ReadonlySet<string>): Check {
  if (!members.has(row.worker)) return invalid('The signer is not a committee member.')
  const parsed = observationSchema.safeParse({ body: row.body, signature: row.signature })
  if (!parsed.success) return invalid('The data is not a valid observation.')
  const { body } = parsed.data
  if (body.worker !== row.worker || body.run !== run.id) return invalid('The observation belongs to another run or worker.')
  if (!verifyObservation(parsed.data) || observationHash(body) !== row.hash) return invalid('The signature is not this worker’s.')
  const sight = view.members.find(({ address }) => address === row.worker)?.sight
  const displayed = sight && 'observation' in sight ? sight.observation : undefined
  if (displayed && canonicalJson(displayed.values) !== canonicalJson(body.values))
    return invalid('The values shown differ from those that the worker signed.')
  return VALID
}

async function checkAttestation(
  { worker, slot, digest, signature }: Run['attestations'][number],
  run: Run,
  settlement: RunSettlement | undefined,
  view: RunView,
  members: ReadonlySet<string>,
): Promise<Check> {
  if (!members.has(worker)) return invalid('The signer is not a committee member.')
  const displayed = view.members.find(({ address }) => address === worker)?.attestations.find((each) => each.slot === slot)
  if (displayed && (displayed.signature !== signature || displayed.digest !== digest))
    return invalid('The run’s events contain a different signature.')
  if (slot !== OUTCOME_SLOT && settlement) {
    const why = reportMismatch(digest, run, settlement)
    if (why) return invalid(why)
  }
  try {
    const signer = await recoverAddress({ hash: digest, signature })
    return signer.toLowerCase() === worker ? VALID : invalid('The signature is not this worker’s.')
  } catch {
    return invalid('The signature is malformed.')
  }
}

function reportMismatch(digest: string, run: Run, { report, payload, chain, anchor, feeds }: RunSettlement): string | undefined {
  if (report.run !== run.id || report.run !== runIdOf(run.deploymentId, run.triggerKey)) return 'The report belongs to another run.'
  if (keccak256(payload) !== report.payloadHash) return 'The report is for a different payload.'
  if (feeds && !matchesPayload(feeds, { receiver: report.receiver, payload })) return 'The feeds shown are not those in the report.'
  const body = {
    deployment: report.deployment,
    bundle: report.bundle,
    setVersion: BigInt(report.setVersion),
    run: report.run,
    slot: report.slot,
    receiver: report.receiver,
    payloadHash: report.payloadHash,
    deliveryGas: report.deliveryGas,
    setHash: report.setHash,
    observedAt: BigInt(report.observedAt),
    validUntil: BigInt(report.validUntil),
  }
  const computedDigest = digestOfReport(body, { chain, anchor })
  return computedDigest === digest ? undefined : 'The signature is for a different report.'
}

function matchesPayload(feeds: NonNullable<RunSettlement['feeds']>, report: FeedReport): boolean {
  const shown = feeds.map(({ address, amount, decimals }) => `${address} ${parseUnits(amount, decimals)}`)
  return (
    shown.join() ===
    decodeFeedWrites(report)
      .map(({ feed, answer }) => `${feed} ${answer}`)
      .join()
  )
}
