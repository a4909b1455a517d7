// Today’s bricks may compute another outcome for a run than the release that made it. What its members signed then prevails.

import { type Hex, keccak256 } from 'viem'
import type { BundleContent } from '../../workflow/bundle/bundle'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { type Attestation, OUTCOME_SLOT, type SlotReport } from './attestation'
import type { TailInput, TailResult } from './evaluate-tail'
import { digestOfReport } from './families'
import { decodeGroupWrite } from './group-call'
import type { SignedOutcome } from './stored-outcome'

type RunInput = Pick<TailInput, 'bundle' | 'targets' | 'deployment' | 'run' | 'agreement' | 'validityMs'>
type SentReport = Pick<SlotReport, 'slot' | 'chain' | 'anchor' | 'receiver' | 'payload' | 'report'>
type SignedDigest = Pick<Attestation, 'slot' | 'digest'>

/** What the database has of a run without a stored outcome. */
interface StoredRun {
  attestations: readonly SignedDigest[]
  sent: readonly SentReport[]
  isSettled: boolean
  /** Whether a member’s whole answer is among the attestations. Those that were read from a chain cover only the delivered reports. */
  hasAllSlots: boolean
}

const CHANGED = 'An earlier release made this run, and today’s bricks compute another result for it. What its members signed is kept.'

/** Returns a computed outcome with the signed part in place of its own, if they differ. Its traces stay, and are only shown. */
export function withSignedOutcome(computed: TailResult, signed: SignedOutcome): TailResult {
  const digestsOf = ({ outcomeDigest, reports }: SignedOutcome) => [outcomeDigest, ...reports.map(({ digest }) => digest)].join()
  if (digestsOf(computed) === digestsOf(signed)) return computed
  const { code: _code, remedy: _remedy, blockedFeeds: _blockedFeeds, reportsFailure: _reportsFailure, ...rest } = computed
  return { ...rest, ...signed, reason: CHANGED }
}

/**
 * Rebuilds what was signed for a run of release 0.6.0 or earlier, which stored only digests and the reports that it sent. A signed report
 * that was neither sent nor can be computed is marked as lost. Without a matching digest, no state is kept, because members would refuse it.
 */
export function recoverSignedOutcome(
  input: RunInput,
  computed: SignedOutcome,
  { attestations, sent, isSettled, hasAllSlots }: StoredRun,
): SignedOutcome {
  const digests = new Map(attestations.map(({ slot, digest }) => [slot, digest]))
  const outcomeDigest = digests.get(OUTCOME_SLOT) ?? computed.outcomeDigest
  digests.delete(OUTCOME_SLOT)
  const reports = [...digests]
    .sort(([a], [b]) => a - b)
    .map(([slot, digest]) => {
      const settlement = sent.find((one) => one.slot === slot && digestOfReport(one.report, one) === digest)
      const known = computed.reports.find((one) => one.digest === digest) ?? (settlement && placeReport(input, settlement, digest))
      return known ?? lostReport(input, slot, digest)
    })
  const isSameOutcome = outcomeDigest === computed.outcomeDigest
  const lacksNoSignature = !hasAllSlots || reports.length === computed.reports.length
  if (isSameOutcome && lacksNoSignature && reports.every((one) => computed.reports.includes(one))) return computed
  const { stateVersion, stateHash } = computed
  const kind = reports.length > 0 || isSettled ? 'settle' : 'skip'
  return { kind, reports, state: isSameOutcome ? computed.state : {}, stateVersion, stateHash, outcomeDigest }
}

/** Lists each target of a run with its slot. */
const listTargets = ({ settlements }: BundleContent, targets: TailInput['targets']) =>
  settlements.flatMap(({ node, slot }) =>
    (ownEntryOf(targets, node) ?? []).map((target, targetIndex) => ({ node, slot: slot * 256 + targetIndex, targetIndex, target })),
  )

function targetOfSlot({ bundle, targets }: RunInput, slot: number) {
  const all = listTargets(bundle.content, targets)
  // The parts of a pay list take the slots after that of its only target.
  const found = all.find((one) => one.slot === slot) ?? all.find((one) => one.slot === slot - (slot % 256))
  if (!found) throw new Error(`The slot ${slot} has no target.`)
  return found
}

const toWord = (value: bigint): string => BigInt.asUintN(256, value).toString(16).padStart(64, '0')

/** Adds to a sent report the bricks that it writes for. */
function placeReport(input: RunInput, { slot, chain, anchor, receiver, payload, report }: SentReport, digest: Hex): SlotReport {
  const own = targetOfSlot(input, slot)
  const group = own.target.group && decodeGroupWrite(payload)
  const targets = listTargets(input.bundle.content, input.targets).filter(({ target }) => target.chain === chain)
  const feeds = group?.entries.flatMap(({ feed, answer }) => {
    const payload: Hex = `0x8fe471cc${toWord(answer)}${toWord(BigInt(group.observedAtMs))}`
    return targets.flatMap(({ target, ...place }) => (target.receiver === feed ? { ...place, receiver: target.receiver, payload } : []))
  })
  const { node, targetIndex } = feeds?.[0] ?? own
  return { slot, node, targetIndex, chain, anchor, receiver, payload, report, digest, ...(feeds && { feeds }) }
}

function lostReport(input: RunInput, slot: number, digest: Hex): SlotReport {
  const { deployment, bundle, run, agreement, validityMs } = input
  const { node, targetIndex, target } = targetOfSlot(input, slot)
  const receiver = target.group ?? target.receiver
  const report = {
    deployment,
    bundle: bundle.digest,
    setVersion: BigInt(target.setVersion),
    run,
    slot,
    receiver,
    payloadHash: keccak256('0x'),
    deliveryGas: 0,
    setHash: agreement.setHash,
    observedAt: BigInt(agreement.nowMs),
    validUntil: BigInt(agreement.nowMs + validityMs),
  }
  return { slot, node, targetIndex, chain: target.chain, anchor: target.anchor, receiver, payload: '0x', report, digest, isLost: true }
}
