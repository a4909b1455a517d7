import { Fault } from '../../../bricks/kit'
import type { Agreement } from '../../agree/agreement'
import { type Attestation, OUTCOME_SLOT, type Outcome } from '../../attest/attestation'
import { contradict, type OutcomePlace, outcomeStatement } from '../../network/offences/outcome-statement'
import type { Hex } from '../../observe/witness'
import type { MemberAttestation, MemberTask } from '../../world'
import { crashAfter } from '../runs/crash-point'
import { bindSighting } from './check-sighting'
import { followSet } from './follow-set'
import { noAnswer } from './observe'
import { faultOf } from './own-fault'
import { refuse } from './refuse'
import type { MemberWorld } from './world'

/** How far the set’s time may lie ahead of a worker’s clock, ms. */
const maxAheadMs = 30_000

/**
 * Acts as one member: checks the proposed set, computes the outcome itself, binds itself to the set for this run and signs what follows.
 * What it signed before stands: asked again, about anything, it hands out the same signatures.
 */
export async function attestAsMember(task: MemberTask, proposal: Agreement, world: MemberWorld): Promise<MemberAttestation[]> {
  const { run, worker } = task
  const fault = faultOf(task, world)
  if (fault?.kind === 'crash') throw noAnswer()
  const { agreement, outcome, terms, bundle, trigger } = await followSet(task, proposal, world)
  const nowMs = world.clock.nowMs()
  if (agreement.nowMs > nowMs + maxAheadMs) throw refuse('The set was observed later than now.')
  if (agreement.nowMs + terms.validityMs < nowMs) throw refuse('The report would be out of date already.')
  if (trigger.watch) await bindSighting(task, trigger.watch, world)

  const signer = world.vault.worker(worker.index)
  const sign = (slot: number, digest: Hex) => ({ slot, digest, signature: signer.sign(digest) })
  const signed = digestsOf(outcome).map(({ slot, digest }) => sign(slot, digest))
  if (fault?.kind === 'equivocate') {
    const place = { deployment: task.deployment.id, run: run.id, bundle: bundle.digest, setHash: agreement.setHash }
    return [...signed, equivocate(outcome, place, sign)].map((one) => ({ ...one, run: run.id, worker: worker.address }))
  }
  // No signature leaves before the bind that it stands under is on disk.
  const { bound, standing } = await world.journal.sign(run.id, worker.address, agreement.setHash, signed, nowMs)
  crashAfter('worker.signed')
  if (bound === agreement.setHash) return standing
  throw new Fault('bound_elsewhere', `The worker is bound to another set of this run, ${bound}.`, {
    remedy: 'Propose the set that was proposed first: a worker signs for one set of a run.',
  })
}

/** What members sign about an outcome: the report of each slot, and how the run ends. */
export const digestsOf = ({ reports, outcomeDigest }: Outcome): Pick<Attestation, 'slot' | 'digest'>[] => [
  { slot: OUTCOME_SLOT, digest: outcomeDigest },
  ...reports.map(({ slot, digest }) => ({ slot, digest })),
]

/** What a member signs besides that says one thing here and another there: of the first report, or of how the run ended. */
function equivocate(
  outcome: Outcome,
  place: OutcomePlace,
  sign: (slot: number, digest: Hex) => Pick<Attestation, 'slot' | 'digest' | 'signature'>,
) {
  const slot = outcome.reports[0]?.slot ?? OUTCOME_SLOT
  const { other, digest } = contradict(outcomeStatement(outcome, slot, place))
  const signed = sign(slot, digest)
  return { ...signed, of: { ...other, signature: signed.signature } }
}
