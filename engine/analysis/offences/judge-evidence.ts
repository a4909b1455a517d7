import { canonicalJson, Fault } from '../../../bricks/kit'
import { isAfterDue, MAX_SKEW_MS } from '../../protocol/agree/observation-times'
import { quorumOf } from '../../protocol/committee/committee'
import { OWN_RELEASE, releaseOf } from '../../protocol/observe/release-mark'
import type { Hex } from '../../protocol/observe/witness'
import { type Basis, findOutlierOffence, isOnBasis, judgeAgreement } from '../../protocol/offences/judge-agreement'
import type { Strike, WrongWork } from '../../protocol/offences/strike'
import { agreedObservationsIn } from '../../protocol/record/evidence-members'
import { ownEntryOf } from '../../workflow/graph/of-node'
import type { NotReplayed } from '../dry-run/verify/not-replayed'
import { basisOf, type Replay } from '../dry-run/verify/replay'
import { assertCheckable, type BricksOf, replayEvidence } from '../dry-run/verify-evidence'

/** Like {@link examineEvidence}, but returns only the strikes. */
export const judgeEvidence = async (evidence: unknown, bricks: BricksOf): Promise<Strike[]> =>
  (await examineEvidence(evidence, bricks)).strikes

/**
 * Finds the late and the wrong members of a run by replaying their statements from its evidence. A run that is not replayed has none.
 * @throws {Fault} `evidence_differs` if the evidence is invalid, in which case it proves nothing against anybody; `upgrade_needed`.
 */
export async function examineEvidence(evidence: unknown, bricks: BricksOf): Promise<{ strikes: Strike[]; notReplayed?: NotReplayed }> {
  const verification = await replayEvidence(evidence, bricks)
  assertCheckable(verification, 'Use the release of the installation that made the evidence, or a later one.')
  const { replay, checks, notReplayed } = verification
  if (notReplayed) return { strikes: [], notReplayed }
  if (!replay) throw evidenceDiffers(checks.at(-1)?.detail ?? 'It is empty.')
  const { agreement } = replay
  const early = observedBeforeOutage(replay)
  const members = replay.evidence.committee.members.map(({ address }) => address).filter((address) => !early.has(address))
  const strikes = agreement ? judgeAgreement(agreement, members, basisWithBundle(replay)) : []
  const disproved = disprovedIn(replay)
  // A statement disproved by replay takes precedence over being an outlier.
  const disprovedWorkers = new Set<string>(disproved.map(({ worker }) => worker))
  const stands = ({ kind, worker }: Strike) => !disprovedWorkers.has(worker) && (kind !== 'outside' || hasPeers(replay, worker))
  return { strikes: [...strikes.filter(stands), ...disproved] }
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
  replay.agreement && hasPeers(replay, worker) ? findOutlierOffence(replay.agreement, worker, basisWithBundle(replay)) : undefined

/** Whether more than f inliers ran a member’s release. Otherwise its release may be why its value is an outlier. */
function hasPeers({ evidence, agreement }: Replay, worker: Hex): boolean {
  const releases = new Map<string, string>(agreedObservationsIn(evidence).map((one) => [one.observation.body.worker, releaseOf(one)]))
  const isPeerInlier = (judged: { worker: string; inlier: boolean }) =>
    judged.inlier && releases.get(judged.worker) === releases.get(worker)
  const { f } = quorumOf(evidence.committee.members.length)
  const disputed = Object.values(agreement?.judgements ?? {}).filter((all) => all.some((one) => one.worker === worker && !one.inlier))
  return disputed.every((all) => all.filter(isPeerInlier).length > f)
}

const basisWithBundle = ({ evidence, bundle }: Replay): Basis => ({ ...basisOf(evidence), bundle: bundle.digest })

/**
 * Finds the members whose statements do not follow from their own recordings, and where. Silence is not a statement. Only a member that
 * names this release can be disproved, because another release’s bricks may compute other values. A mismatch counts only if more than f
 * other members replay correctly, so that one of them is honest. Otherwise the evidence may differ from what the members used.
 */
export function disprovedIn(replay: Replay): WrongWork[] {
  const { evidence, again } = replay
  const basis = basisWithBundle(replay)
  const strikes: WrongWork[] = []
  let consistentCount = 0
  for (const recorded of evidence.observations) {
    const { observation } = recorded
    const { worker, values } = observation.body
    if (!isOnBasis(observation.body, basis) || Object.keys(values).length === 0) continue
    const found = again.get(worker)
    if (!found) continue
    const node = Object.keys(values).find((id) => canonicalJson(values[id]) !== canonicalJson(ownEntryOf(found, id) ?? null))
    if (node === undefined) consistentCount++
    else if (releaseOf(recorded) === OWN_RELEASE) strikes.push({ kind: 'disproved', level: 3, run: evidence.run.id, worker, node })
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
