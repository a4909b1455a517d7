import type { HttpRequest, Value } from '../../../bricks/kit'
import type { StepTrace } from '../../protocol/evaluate/evaluate'
import type { Exchange, Observation, ObservationBody } from '../../protocol/observe/observation'
import { observe } from '../../protocol/observe/observe'
import { withQueueBudget } from '../../protocol/observe/queue-budget'
import { markedReleaseOf, withReleaseMark } from '../../protocol/observe/release-mark'
import { type Hex, isSignedBy, observationHash, signObservation } from '../../protocol/observe/witness'
import { DEFAULT_LAG_MS, distortAll, type FaultProfile, shiftOf } from '../../simulator/faults'
import type { Bundle } from '../../workflow/bundle/bundle'
import type { DryMember, DryRunInput } from './dry-input'
import type { SourceFault } from './dry-options'
import type { DryStage } from './dry-stage'
import { withRecordedReplies } from './recording'
import { withSourceFaults } from './source-faults'

/** One member’s result in a dry run. */
export interface MemberResult {
  member: DryMember
  profile: FaultProfile | undefined
  observation: Observation | null
  /** The second observation that an equivocating member signed. */
  conflicting?: Observation
  tookMs: number | null
  exchanges: Exchange[]
  traces: Record<string, StepTrace>
}

/** The inputs that all members share. */
export interface ObserveContext {
  input: DryRunInput
  bundle: Bundle
  run: Hex
  trigger: Value
  startMs: number
}

/** The inputs that differ between members. */
export interface MemberSetup {
  profile: FaultProfile | undefined
  sources: ReadonlyMap<string, SourceFault>
  stage: DryStage
}

/** Runs one member’s observation, with the faults that were injected for it. */
export async function observeAsMember(
  member: DryMember,
  { input, bundle, run, trigger, startMs }: ObserveContext,
  { profile, sources, stage }: MemberSetup,
): Promise<MemberResult> {
  const { address } = member.card
  if (profile?.kind === 'crash') return { member, profile, observation: null, tookMs: null, exchanges: [], traces: {} }
  const { recording, clock } = input
  const from = input.tick()
  const recorded = input.recorded?.[address] ?? recording?.recorded[address]
  const http = withQueueBudget(input.httpOf(address), bundle.content.limits.timeMs, input.tick)
  const live = {
    async request(request: HttpRequest) {
      const reply = await http.request(request)
      if (input.sample) stage.sampled(request)
      return reply
    },
  }
  const httpClient = recorded ? withRecordedReplies(recorded, live, stage.missed) : live
  const { exchanges, traces, ...observed } = await observe({
    bundle,
    catalogue: input.catalogue,
    run,
    worker: address,
    trigger,
    state: input.state ?? recording?.state ?? { version: 0, values: {} },
    settled: input.settled ?? recording?.settled?.[address] ?? {},
    nowMs: recording?.observedAtMs?.[address] ?? startMs,
    http: withSourceFaults(httpClient, sources, clock),
    tick: input.tick,
    staging: stage.staging,
  })
  // The report’s digest covers each member’s release mark, so the replay of a past run repeats it.
  const release = recorded && markedReleaseOf(recorded)
  const { body } = release ? withReleaseMark({ body: observed.body, exchanges }, release) : observed
  const distortedBody: ObservationBody = profile
    ? { ...body, values: distortAll(body.values, shiftOf(profile)) as ObservationBody['values'] }
    : body
  const isLiar = profile?.kind === 'lie' || profile?.kind === 'collude'
  const observation = await signObservation(isLiar ? distortedBody : body, member.sign)
  const tookMs = input.tick() - from + (profile?.kind === 'lag' ? (profile.lagMs ?? DEFAULT_LAG_MS) : 0)
  const memberResult = { member, profile, observation, tookMs, exchanges, traces: stage.explained(traces) }
  // An equivocating member signs two different observations. Each is valid by itself.
  return profile?.kind === 'equivocate' ? { ...memberResult, conflicting: await signObservation(distortedBody, member.sign) } : memberResult
}

/** Whether a member signed its observation. A recorded run’s members sign with substitute keys. */
export const isSigned = ({ member: { card, signer = card.address } }: MemberResult, observation: Observation): boolean =>
  observation.body.worker === card.address && isSignedBy(observation, signer)

/** Whether a member provably equivocated: it signed two different observations of the same run. */
export function isEquivocating(memberResult: MemberResult): boolean {
  const { observation, conflicting } = memberResult
  return (
    observation !== null &&
    conflicting !== undefined &&
    isSigned(memberResult, observation) &&
    isSigned(memberResult, conflicting) &&
    observation.body.run === conflicting.body.run &&
    observationHash(observation.body) !== observationHash(conflicting.body)
  )
}
