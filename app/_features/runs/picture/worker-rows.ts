import type { WorkerState } from '@/app/_graph/marks/workers'
import { formatNumber } from '@/app/_ui/format-number'
import type { MemberView, RunView } from '@/engine/core'
import { firstNumber, type PortFormat } from '../figures'
import { operatorTexts } from '../operator-texts'
import { faultsOf, memberState, observedValues, orderMembers } from '../run-labels'
import { runTexts } from '../texts'
import { summarisePorts } from './summarise-ports'

const texts = runTexts.saw

/** One member in the picture. */
export interface WorkerRow {
  member: MemberView
  state: WorkerState
  /** What it observed, or undefined if `note` says why there is nothing. */
  value: string | undefined
  note: string
  /** Its deviation from the agreed value, in percent. */
  off: string | undefined
}

/** Returns a row for each member, with what it observed for an agree brick. */
export function workerRowsOf({ members, committee }: RunView, brick: string | undefined, format: PortFormat): WorkerRow[] {
  const among = members.flatMap((member) => firstNumber(observedValues(member, brick), format)?.value ?? [])
  const waitMs = committee ? committee.deadlineMs - committee.atMs : 0
  return orderMembers(members).map((member) => {
    const ports = observedValues(member, brick)
    const number = firstNumber(ports, format)
    return {
      member,
      state: memberState(member),
      value: number ? formatNumber(number.value, { name: number.name, among }) : summarisePorts(ports, format),
      note: noteOf(member, waitMs, brick !== undefined),
      off: (brick !== undefined && 'off' in member.sight && member.sight.off[brick]) || undefined,
    }
  })
}

/** Whether the members observed something other than a number for an agree brick, such as a list or a text. */
export function observesNonNumber({ members }: RunView, brick: string | undefined, format: PortFormat): boolean {
  const observed = members.map((member) => observedValues(member, brick) ?? {}).filter((ports) => Object.keys(ports).length > 0)
  return observed.length > 0 && observed.every((ports) => firstNumber(ports, format) === undefined)
}

/** A reason or an error can be long, so the list of problems gives it instead. */
function noteOf({ sight, operator }: MemberView, waitMs: number, hasAgreeBrick: boolean): string {
  if (sight.state === 'waiting') return texts.waiting
  if (sight.state === 'rejected') return texts.rejected
  // The run does not wait for an operator that is offline.
  if (sight.state === 'silent') return operator === undefined ? texts.silent(`${Math.round(waitMs / 1000)}\u00a0s`) : operatorTexts.silent
  if (faultsOf({ sight }) !== undefined) return texts.fault
  if (sight.state === 'left') return texts.left
  return hasAgreeBrick ? texts.fault : texts.trigger
}

/** Without a tolerance, a narrower axis would make honest workers look far apart. */
const MIN_RANGE_PERCENT = 1

/** Returns the deviation, in percent, at either end of the linear axis that holds every worker and the tolerance. */
export const rangeOf = (rows: readonly Pick<WorkerRow, 'off'>[], limit: string | undefined): number =>
  Math.max(Number(limit) || MIN_RANGE_PERCENT, ...rows.map(({ off }) => Math.abs(Number(off ?? 0)))) * 1.15
