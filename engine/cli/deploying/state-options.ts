import { Fault } from '../../../bricks/kit'
import type { BrickRename } from '../../workflow/upgrade/carry-state'
import { UsageError } from '../command'
import type { Warning } from './plan-deployment'

/** Parses a value of `--carry-state`. @throws {UsageError} */
export function readRename(text: string): BrickRename {
  const [, id, formerId] = /^([\w-]{1,64})=([\w-]{1,64})$/.exec(text) ?? []
  if (!id || !formerId || id === formerId || formerId === '__proto__')
    throw new UsageError('--carry-state takes a brick’s new id and its former id, such as once=dedupe.')
  return { id, formerId }
}

// An id may start with a hyphen, which would be read as another option after a space.
const formatRename = ({ id, formerId }: BrickRename): string => `--carry-state${id.startsWith('-') ? '=' : ' '}${id}=${formerId}`

/** Refuses an upgrade that may repeat calls, and names the options that allow it. @throws {Fault} `state_discarded`, `deduplication_changed`. */
export function refuseDiscardedState(warnings: readonly Warning[]): void {
  const losses = warnings.filter(({ code }) => code === 'state_discarded' || code === 'deduplication_changed')
  if (!losses[0]) return
  const options = losses.flatMap(({ renamed }) => (renamed ? formatRename(renamed) : []))
  const remedies = [
    ...(options.length > 0 ? [`To keep the state, add ${options.join(' ')} to this and later deployments.`] : []),
    ...new Set(losses.flatMap(({ renamed, remedy }) => (renamed ? [] : remedy))),
    'To upgrade anyway, add --discard-state.',
  ]
  const messages = losses.map(({ message }) => message)
  throw new Fault(losses[0].code, `The upgrade was refused, because it would discard state. ${messages.join(' ')}`, {
    remedy: remedies.join(' '),
  })
}

/** Refuses a job that may pay what another job of its Safe has paid. @throws {Fault} `safe_paid_by_other_job`. */
export function refusePaidItems(warnings: readonly Warning[]): void {
  const found = warnings.filter(({ code }) => code === 'safe_paid_by_other_job')
  if (!found[0]) return
  const messages = found.map(({ message }) => message).join(' ')
  throw new Fault(found[0].code, `The deployment was refused, because it could repeat payments. ${messages}`, {
    remedy: `${found[0].remedy} To deploy anyway, add --discard-state.`,
  })
}
