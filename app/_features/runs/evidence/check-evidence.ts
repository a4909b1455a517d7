import { bricks } from '@/bricks'
import { canonicalJson } from '@/bricks/kit'
import {
  assertCheckable,
  cardsIn,
  catalogueOf,
  type Evidence,
  type EvidenceCheck,
  evidenceSchema,
  type RunView,
  type SignerSummary,
  verifyEvidence,
} from '@/engine/core'
import { nameOf } from '../run-labels'

/** One line of the panel: a check, or one that was not reached because an earlier one failed. */
export interface EvidenceLine {
  id: EvidenceCheck['id'] | 'shown'
  title: string
  ok: boolean
  detail: string
}

/** The result of replaying a run’s evidence in the browser. */
export interface EvidenceVerdict {
  ok: boolean
  lines: EvidenceLine[]
  /** Present for valid evidence of a second-generation deployment. */
  signers?: SignerSummary | undefined
  /** Says why the run was not replayed, if nothing else is wrong. `ok` is then false, and `lines` has only the checks that passed. */
  notReplayed?: string | undefined
  /** The steps’ doubts about their input. */
  warnings?: string[] | undefined
  bytes: number
  tookMs: number
}

/**
 * Replays evidence as the server sent it, then compares it with what the page shows, so that neither an altered file nor an altered page
 * passes. `text` is the reply’s own bytes.
 */
export async function checkEvidence(text: string, view: RunView, now: () => number = () => performance.now()): Promise<EvidenceVerdict> {
  const startedMs = now()
  const bytes = new TextEncoder().encode(text).length
  const input = readJson(text)
  const verification = await verifyEvidence(input, catalogueOf(bricks))
  assertCheckable(verification, 'Reload the page to get the installation’s current version.')
  const { ok, checks, signers, notReplayed, warnings } = verification
  const lines: EvidenceLine[] = notReplayed ? checks.filter((check) => check.ok) : [...checks]
  const parsed = evidenceSchema.safeParse(input)
  if ((ok || notReplayed) && parsed.success) {
    const mismatch = findDisplayMismatch(parsed.data, view)
    // Without a replay, the page also shows values that nothing has confirmed.
    if (ok || mismatch !== undefined)
      lines.push({
        id: 'shown',
        title: 'This page shows what was verified',
        ok: mismatch === undefined,
        detail: mismatch ?? `${view.events.length} events`,
      })
  }
  const hasNoFailure = lines.every((line) => line.ok)
  const tookMs = Math.round(now() - startedMs)
  return { ok: ok && hasNoFailure, lines, signers, notReplayed: hasNoFailure ? notReplayed?.message : undefined, warnings, bytes, tookMs }
}

function readJson(text: string): unknown {
  try {
    return JSON.parse(text)
  } catch {
    return undefined
  }
}

/**
 * Returns how the page differs from the evidence, or undefined if it does not. Data that only one of them has is ignored, because the run
 * may still be in progress.
 */
export function findDisplayMismatch(evidence: Evidence, view: RunView): string | undefined {
  if (view.runId !== undefined && evidence.run.id !== view.runId) return 'The evidence belongs to another run.'
  const cards = cardsIn(evidence)
  const identities = (members: readonly { address: string; operator?: string }[]) =>
    members.map(({ address, operator = '' }) => [address, operator])
  const namesOperators = [...cards, ...view.members].some(({ operator }) => operator !== undefined)
  if (namesOperators && view.members.length > 0 && !isSameJson(identities(view.members), identities(cards)))
    return 'The committee shown is not the one that the owner signed.'
  const signedValues = new Map<string, unknown>(evidence.observations.map(({ observation: { body } }) => [body.worker, body.values]))
  for (const member of view.members) {
    const { address, sight } = member
    const displayed = 'observation' in sight ? sight.observation : undefined
    const signed = signedValues.get(address)
    if (displayed && signed && !isSameJson(displayed.values, signed))
      return `The value shown for ${nameOf(member)} is not the one it signed.`
  }
  const { agreement } = view
  if (
    agreement &&
    evidence.agreement &&
    !isSameJson(
      [agreement.setHash, agreement.values, agreement.settled],
      [evidence.agreement.setHash, evidence.agreement.values, evidence.agreement.settled],
    )
  )
    return 'The agreed value shown is not the one that was verified.'
  const sent = new Map(evidence.settlements.map((settlement) => [settlement.slot, settlement]))
  for (const settlement of view.settlements) {
    const known = sent.get(settlement.slot)
    if (known?.txHash && known.txHash !== settlement.hash)
      return `The transaction shown for slot ${settlement.slot} is not the one in the evidence.`
  }
  const { status } = view
  if (status.kind === 'ended' && evidence.run.end !== null && status.end !== evidence.run.end)
    return `The page says ${status.end}, the evidence ${evidence.run.end}.`
  return undefined
}

const isSameJson = (a: unknown, b: unknown): boolean => canonicalJson(a) === canonicalJson(b)
