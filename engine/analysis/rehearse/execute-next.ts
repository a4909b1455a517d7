import { type HttpRequest, hostOf, truncate } from '../../../bricks/kit'
import { parseUrl } from '../../../bricks/kit/standards/url/url'
import { commonCause, headFailures } from '../../protocol/agree/common-cause'
import { evaluateTail } from '../../protocol/attest/evaluate-tail'
import { quorumOfTerms } from '../../protocol/deploy/terms'
import { chainOfUrl } from '../../protocol/observe/chain-reads'
import type { Observation, ObservationBody } from '../../protocol/observe/observation'
import type { Bundle } from '../../workflow/bundle/bundle'
import type { Catalogue } from '../../workflow/compile/resolve'
import { ownEntryOf } from '../../workflow/graph/of-node'
import { checkStateAvailable, matchFeeds, remapFeedValues } from './carry-over'
import { hasSameHead, type StepMatches } from './match-steps'
import type { RecordedRun, Targets } from './recorded-run'
import { agreeAs, type Execution, isEqual, observeAs, type ReplayedMember, type Reproduction } from './reproduce'
import { type FinalityOf, replayServed } from './responses'
import { CannotTell } from './result'

type Values = ObservationBody['values']

/** The new version, as it applies to one recorded run. */
export interface NextVersion {
  bundle: Bundle
  targets: Targets
  matches: StepMatches
  finalityOf: FinalityOf
}

/** Runs the new version over a run’s recorded responses, with the same members, times and state. @throws {CannotTell} */
export async function executeNext(run: RecordedRun, before: Reproduction, next: NextVersion, catalogue: Catalogue): Promise<Execution> {
  const { bundle, targets, matches } = next
  const policy = quorumOfTerms(run.terms)
  // The old version’s head steps may be why too few members responded, for example by exceeding their time limit.
  if (before.members.length < policy.q && !hasSameHead(run.bundle, bundle, matches))
    throw new CannotTell('members_unknown', 'Too few workers responded to show what the changed steps would have done.')
  const feeds = matchFeeds(run, bundle, targets)
  const heads: Execution['heads'] = []
  const observations: Observation[] = []
  const unpredictableMembers = new Set<ReplayedMember>()
  for (const member of before.members) {
    const { body, signature } = member.observation
    const { http, misses } = replayServed(member.served, body.observedAtMs, next.finalityOf)
    const observed = await observeAs(run, body, bundle, catalogue, http)
    if (misses[0]) throw notRecorded(misses[0])
    const values = member.isFaulty ? faultyValues(member, observed.body.values, next) : observed.body.values
    if (!values) unpredictableMembers.add(member)
    heads.push(observed.traces)
    // The agreement verifies no signatures, so the recorded one only fills the field.
    observations.push({ body: { ...body, values: values ?? {}, settled: remapFeedValues(body.settled, feeds) }, signature })
  }
  if (unpredictableMembers.size > 0) checkAgreementWithout(run, before, unpredictableMembers, catalogue)

  const result = agreeAs(run, observations, bundle, catalogue)
  if (!result.ok) {
    // Without an agreement, a real coordinator would have waited longer, and might have heard from members that the recorded agreement does
    // not include.
    const unknownMemberCount = before.agreement ? policy.n - before.members.length + unpredictableMembers.size : 0
    if (unknownMemberCount > 0 && result.shortfall.got + unknownMemberCount >= policy.q)
      throw new CannotTell('members_unknown', 'The new agreement depends on workers that were late, absent or faulty in this run.')
    const failures = heads.map((traces) => headFailures(bundle.content.plan.steps, traces))
    return { bundle, heads, reason: commonCause(failures, policy)?.message ?? result.shortfall.message }
  }
  const { agreement } = result
  const tail = await evaluateTail({
    // Some payloads contain the bundle’s digest, which changes with every upgrade. The old one makes them comparable.
    bundle: { ...bundle, digest: run.bundle.digest },
    catalogue,
    deployment: run.deployment,
    run: run.id,
    validityMs: run.terms.validityMs,
    targets,
    agreement,
    trigger: run.input,
    state: run.state,
    notAfterMs: run.notAfterMs,
    releases: run.releases,
  })
  checkStateAvailable(run, next, agreement, tail, catalogue)
  return { bundle, heads, agreement, tail, reason: tail.reason }
}

function notRecorded({ method, url }: HttpRequest): CannotTell {
  const chain = chainOfUrl(url)
  // The query is left out, because it often holds a time, and runs with the same reason are shown together.
  const what = chain ? `a read of ${chain}` : `${method} ${hostOf(url)}${truncate(parseUrl(url).pathname, 100)}`
  return new CannotTell('not_recorded', `The new version makes a request that was never recorded in this form: ${what}.`)
}

/** A faulty member repeats what it reported, provided that its honest values are unchanged. Otherwise its report is unknown. */
function faultyValues({ observation, replayed }: ReplayedMember, honest: Values, { bundle, matches }: NextVersion): Values | undefined {
  const reported: [string, Values[string]][] = []
  for (const { id, part } of bundle.content.plan.steps) {
    if (part !== 'frontier') continue
    const old = matches.get(id)
    if (!old || !isEqual(ownEntryOf(honest, id), ownEntryOf(replayed.body.values, old.id))) return undefined
    const values = ownEntryOf(observation.body.values, old.id)
    if (values) reported.push([id, values])
  }
  return Object.fromEntries(reported)
}

/** Members whose report is unknown may abstain only if the recorded agreement did not depend on them. @throws {CannotTell} */
function checkAgreementWithout(
  run: RecordedRun,
  before: Reproduction,
  unpredictableMembers: ReadonlySet<ReplayedMember>,
  catalogue: Catalogue,
): void {
  const observations = before.members.map((member) => {
    const { body, signature } = member.observation
    return { body: unpredictableMembers.has(member) ? { ...body, values: {} } : body, signature }
  })
  const result = agreeAs(run, observations, run.bundle, catalogue)
  if (result.ok && isEqual(result.agreement.values, before.agreement?.values)) return
  throw new CannotTell('members_unknown', 'A faulty worker influenced this run, and what it would report for the changed steps is unknown.')
}
