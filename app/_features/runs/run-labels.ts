import type { WorkerMark, WorkerState } from '@/app/_graph/marks/workers'
import type { Tone } from '@/app/_ui/display/badge'
import { formatCount } from '@/app/_ui/format'
import { traitsOf } from '@/bricks/kit/chains/chain-id'
import { type GraphNode, type MemberView, type RunView, rewordFault, type StageId } from '@/engine/core'
import { endedByUpload } from './cards/held-reports'
import { formatFixedPercent, type Ports } from './figures'
import { labelOfStatus, statusLabels } from './status-labels'
import { runTexts } from './texts'

/** A status label and its tone. */
export interface StatusLabel {
  text: string
  tone: Tone
}

/** Returns the name that people know a member by: an operator’s name, or a simulated worker’s city. */
export const nameOf = ({ operator, city }: Pick<MemberView, 'operator' | 'city'>): string => operator ?? city

/** Numbers the simulated workers that share a city, in committee order: “Frankfurt 1”, “Frankfurt 2”. The result is only for display. */
export function withNumberedCities(view: RunView): RunView {
  const members = view.members.map((member) => {
    const sameCity = view.members.filter(({ city }) => city === member.city)
    const isAmbiguous = member.operator === undefined && sameCity.length > 1
    return isAmbiguous ? { ...member, city: `${member.city} ${sameCity.indexOf(member) + 1}` } : member
  })
  return { ...view, members }
}

/** Whether a run ended before it had a committee, for example because its operators could not be registered. It then has no evidence. */
export const endedWithoutCommittee = ({ status, committee, missing }: RunView): boolean =>
  status.kind === 'ended' && !committee && missing.length === 0

/** Returns the label of a run’s badge. `messageOnly` is true if the run only sends messages to another chain. */
export function labelOfRun(view: RunView, messageOnly = false): StatusLabel {
  const { status, stages, effects, settlements } = view
  // The label starts with the status that lists of runs show.
  const awaitingFinality = (listed: 'settling' | 'settled'): StatusLabel => ({
    text: `${labelOfStatus(listed, messageOnly).text}, waiting for finality`,
    tone: 'run',
  })
  if (status.kind === 'unknown') return statusLabels.due
  if (status.kind === 'gapped') return labelOfStatus(status.end, messageOnly)
  if (status.kind === 'ended') {
    if (status.end === 'settled' && settlements.length === 0 && effects.length > 0) return statusLabels.sent
    const waits = status.end === 'settled' && stages.some(({ id, state }) => id === 'final' && state === 'running')
    return waits ? awaitingFinality('settled') : labelOfStatus(status.end, messageOnly)
  }
  if (effects.some(({ state }) => state === 'retrying') && !hasUnsentReports(view)) return statusLabels.retrying
  if (status.stage === 'final') return awaitingFinality('settling')
  return status.stage === 'settle' ? labelOfStatus('settling', messageOnly) : RUNNING_LABELS[status.stage]
}

/**
 * Whether the committee has signed a report for a chain, but none has been sent. Negative slots are ignored: they sign the run’s outcome,
 * not a report.
 */
export const hasUnsentReports = ({ members, settlements, failedDeliveries }: RunView): boolean =>
  settlements.length + failedDeliveries.length === 0 && members.some(({ attestations }) => attestations.some(({ slot }) => slot >= 0))

const RUNNING_LABELS: Record<Exclude<StageId, 'settle' | 'final'>, StatusLabel> = {
  trigger: statusLabels.due,
  observe: statusLabels.observing,
  agree: { text: 'Agreeing', tone: 'run' },
  attest: statusLabels.attesting,
}

/** Returns a short label for the result of one stage. The agreement’s label describes the value of the agree brick `brick`. */
export function labelOfStage(id: Exclude<StageId, 'trigger'>, view: RunView, brick?: string): string {
  const state = view.stages.find((stage) => stage.id === id)?.state ?? 'waiting'
  const stateText = runTexts.stageState[state]
  if (state === 'waiting' || state === 'spared') return stateText
  switch (id) {
    case 'observe':
      return view.committee ? `${countResponses(view)} of ${view.committee.n} responded` : stateText
    case 'agree':
      return agreeStageLabel(view, brick) ?? stateText
    case 'attest':
      return attestStageLabel(view) ?? stateText
    case 'settle':
      if (endedByUpload(view)) return runTexts.settlement.stage.uploadFailed
      if (state === 'running' && hasUnsentReports(view)) return runTexts.settlement.stage.unsent
      return settleStageLabel(view) ?? stateText
    case 'final':
      return runTexts.settlement.finalOf(view.settlements.filter(({ state }) => state === 'final').length, view.settlements.length)
  }
}

/** Counts the members whose observation has arrived. */
export const countResponses = ({ members }: RunView): number =>
  members.filter(({ sight }) => 'observation' in sight && sight.observation !== undefined).length

/** Returns what a member observed for an agree brick. */
export const observedValues = ({ sight }: MemberView, brick: string | undefined): Ports | undefined =>
  brick !== undefined && 'observation' in sight ? sight.observation?.values[brick] : undefined

function agreeStageLabel({ members, agreement, refusal }: RunView, brick: string | undefined): string | undefined {
  if (refusal) return runTexts.agreed.squares(refusal.got, refusal.need)
  if (!agreement) return undefined
  const inliers = members.filter(({ sight }) => sight.state === 'in')
  const count = `${inliers.length} of ${members.length}`
  const agreeing = `${count} ${inliers.length === 1 ? 'agrees' : 'agree'}`
  if (brick === undefined) return agreeing
  if (agreement.unverified?.includes(brick)) return `${count} answered`
  const deviations = inliers.flatMap(({ sight }) => (sight.state === 'in' && sight.off[brick]) || [])
  const maxDeviation = deviations.map((off) => off.replace('-', '')).sort((a, b) => Number(b) - Number(a))[0]
  if (maxDeviation === undefined || Number(maxDeviation) === 0) return agreeing
  return `${count} within ${formatFixedPercent(maxDeviation).replace('+', '')}`
}

function attestStageLabel({ members, committee }: RunView): string | undefined {
  const signers = members.filter(({ attestations }) => attestations.length > 0)
  return committee && `${signers.length} signed, ${committee.q} needed`
}

function settleStageLabel({ settlements, failedDeliveries }: RunView): string | undefined {
  if (failedDeliveries.length > 0) {
    const areReverts = failedDeliveries.every(({ chain }) => traitsOf(chain).hasContracts)
    return `${failedDeliveries.length} ${areReverts ? 'reverted' : 'failed'}`
  }
  const [first, ...others] = settlements
  if (!first) return undefined
  if (others.length > 0) {
    const includedCount = settlements.filter(({ state }) => state === 'included' || state === 'final').length
    return `${includedCount} of ${settlements.length} slots`
  }
  if ('inclusion' in first && first.inclusion) return `block ${formatCount(first.inclusion.block)}`
  return runTexts.settlement.states[first.state].toLowerCase()
}

/** Returns the fault codes of a member that responded without any value. Undefined if it observed a value or did not respond. */
export function faultsOf({ sight }: Pick<RunView['members'][number], 'sight'>): string | undefined {
  if (!('observation' in sight) || !sight.observation || Object.keys(sight.observation.values).length > 0) return undefined
  const codes = [...new Set(Object.values(sight.observation.faults))]
  // One text with a line for each message, because rewordFault limits its work per call, and a node chooses the number of messages.
  return codes.length === 0 ? undefined : rewordFault(codes.join('\n')).replaceAll('\n', ', ')
}

/** Whether a confirmed reader refused its response at any member. Other sources may still have given the run a value. */
export function hasRefusedSource({ members }: RunView, graph: unknown): boolean {
  const failed = new Set(members.flatMap(({ sight }) => ('observation' in sight ? Object.keys(sight.observation?.faults ?? {}) : [])))
  const nodes: readonly GraphNode[] = Object(graph).nodes ?? []
  return nodes.some(({ id, config }) => failed.has(id) && config.confirmed !== undefined)
}

/** Returns the state of a member’s square: in the agreed set, outlier, late, not taking part, responded or waiting. */
export function memberState({ sight, attestations }: RunView['members'][number]): WorkerState {
  // The member responded in time but without a value, so it does not count as late.
  if (sight.state === 'left' && faultsOf({ sight }) !== undefined) return 'none'
  switch (sight.state) {
    case 'in':
      return 'in'
    case 'outlier':
    case 'rejected':
      return 'out'
    case 'left':
      return 'late'
    case 'silent':
      return attestations.length > 0 ? 'late' : 'none'
    default:
      return sight.state
  }
}

/** Returns a square for each committee member, with its deviation. `brick` is the agree brick that is shown. */
export function memberMarkers(view: RunView, brick: string | undefined): WorkerMark[] {
  return view.members.map((member) => {
    const off = brick !== undefined && 'off' in member.sight ? member.sight.off[brick] : undefined
    return {
      id: member.address,
      name: nameOf(member),
      state: memberState(member),
      ...(typeof off === 'string' ? { detail: formatFixedPercent(off) } : {}),
    }
  })
}

const RANK: Record<WorkerState, number> = { in: 0, needed: 0, spare: 0, heard: 1, out: 2, late: 3, waiting: 4, none: 5 }

/** Sorts the committee for display: the agreed set by arrival, then outliers, late members, and those that did not respond. */
export function orderMembers(members: RunView['members']): RunView['members'] {
  const arrival = ({ sight }: RunView['members'][number]) =>
    'observation' in sight && sight.observation ? sight.observation.atMs : Number.MAX_SAFE_INTEGER
  return [...members].sort(
    (a, b) => RANK[memberState(a)] - RANK[memberState(b)] || arrival(a) - arrival(b) || Math.abs(a.index) - Math.abs(b.index),
  )
}

/** Returns the agree brick whose value the page features: the first with a numeric value, or else the first. */
export function mainBrick(view: RunView, hasAmount: (brick: string) => boolean): string | undefined {
  const bricks = agreeBricksOf(view)
  return bricks.find(hasAmount) ?? bricks[0]
}

/** Lists the agree bricks that have an agreed or an observed value. */
export const agreeBricksOf = (view: RunView): string[] => [
  ...new Set([
    ...Object.keys(view.agreement?.values ?? view.refusal?.judgements ?? {}),
    ...view.members.flatMap(({ sight }) => ('observation' in sight && sight.observation ? Object.keys(sight.observation.values) : [])),
  ]),
]
