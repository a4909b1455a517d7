import { canonicalJson, Fault } from '../../../bricks/kit'
import { isAfterDue, MAX_SKEW_MS } from '../../protocol/agree/observation-times'
import { quorumOf } from '../../protocol/committee/committee'
import type { Hex } from '../../protocol/observe/witness'
import { type Basis, findOutlierOffence, isOnBasis, judgeAgreement } from '../../protocol/offences/judge-agreement'
import type { Strike, WrongWork } from '../../protocol/offences/strike'
import { operatorsIn } from '../../protocol/record/evidence-members'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { basisOf, type Replay } from '../dry-run/verify/replay'
import { dependsOnTimeZone } from '../dry-run/verify/time-zones'
import { assertCheckable, type BricksOf, replayEvidence } from '../dry-run/verify-evidence'

/**
 * Finds the late and the wrong members of a run by replaying their statements from its evidence.
 * @throws {Fault} `evidence_differs` if the evidence is invalid, in which case it proves nothing against anybody; `upgrade_needed`.
 */
export async function judgeEvidence(evidence: unknown, bricks: BricksOf): Promise<Strike[]> {
  const verification = await replayEvidence(evidence, bricks)
  assertCheckable(verification, 'Use the release of the installation that made the evidence, or a later one.')
  const { replay, checks } = verification
  if (!replay) throw evidenceDiffers(checks.at(-1)?.detail ?? 'It is empty.')
  const { agreement } = replay
  const early = observedBeforeOutage(replay)
  const members = replay.evidence.committee.members.map(({ address }) => address).filter((address) => !early.has(address))
  const strikes = agreement ? judgeAgreement(agreement, members, basisWithBundle(replay)) : []
  const disproved = disprovedIn(replay)
  // A statement disproved by replay takes precedence over being an outlier.
  const disprovedWorkers = new Set<string>(disproved.map(({ worker }) => worker))
  return [...strikes.filter(({ worker }) => !disprovedWorkers.has(worker)), ...disproved]
}

/** Returns the members that observed after the run was due and long before the agreed time. They were not late, although the set may lack them. */
function observedBeforeOutage({ evidence, agreement }: Replay): Set<string> {
  const early = evidence.observations.filter(
    ({ observation }) =>
      agreement && isAfterDue(observation, evidence.run.dueMs) && observation.body.observedAtMs < agreement.nowMs - MAX_SKEW_MS,
  )
  return new Set(early.map(({ observation }) => observation.body.worker))
}

export const evidenceDiffers = (detail: string): Fault =>
  new Fault('evidence_differs', `The evidence does not verify, so it proves nothing. ${detail}`, {
    remedy: 'If the file may be damaged, download the run’s evidence again.',
  })

/** Returns where and by how much a member was an outlier, or undefined if the evidence does not show it. */
export const outlierOffenceIn = (replay: Replay, worker: Hex): WrongWork | undefined =>
  replay.agreement ? findOutlierOffence(replay.agreement, worker, basisWithBundle(replay)) : undefined

const basisWithBundle = ({ evidence, bundle }: Replay): Basis => ({ ...basisOf(evidence), bundle: bundle.digest })

/**
 * Finds the members whose statements do not follow from their own recordings, and where. Silence is not a statement. A mismatch counts only
 * if more than f other members replay correctly, so that one of them is honest. Otherwise the evidence, or this version’s bricks, may
 * differ from what the members used.
 */
export function disprovedIn(replay: Replay): WrongWork[] {
  const { evidence, again } = replay
  // An operator’s node may have time zone data that this version lacks. Simulated workers all have the same data.
  const isExcused = (node: string) => operatorsIn(evidence) && dependsOnTimeZone(replay.bundle, node)
  const basis = basisWithBundle(replay)
  const strikes: WrongWork[] = []
  let consistentCount = 0
  for (const { observation } of evidence.observations) {
    const { worker, values } = observation.body
    if (!isOnBasis(observation.body, basis) || Object.keys(values).length === 0) continue
    const found = again.get(worker)
    if (!found) continue
    const differing = Object.keys(values).filter((id) => canonicalJson(values[id]) !== canonicalJson(ownEntryOf(found, id) ?? null))
    const node = differing.find((id) => !isExcused(id))
    if (differing.length === 0) consistentCount++
    if (node !== undefined) strikes.push({ kind: 'disproved', level: 3, run: evidence.run.id, worker, node })
  }
  return consistentCount > quorumOf(evidence.committee.members.length).f ? strikes : []
}

/** Whether a replay gave every value that a member signed. If not, and the member is not disproved either, the replay is inconclusive. */
export function followsFromRecording({ evidence, again }: Replay, worker: Hex): boolean {
  const signed = evidence.observations.find(({ observation }) => observation.body.worker === worker)?.observation.body.values ?? {}
  return Object.entries(signed).every(
    ([id, value]) => canonicalJson(value) === canonicalJson(ownEntryOf(again.get(worker) ?? {}, id) ?? null),
  )
}
