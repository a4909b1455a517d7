import { excerpt } from '../dry-run/excerpt'
import { describeOutcome } from './describe'
import type { Action, Ending } from './ending'
import type { DifferentRun, RunEnding } from './result'

/** Returns the actions that have no equal among `others`. Each of the others is matched once, so a repeated message is a difference. */
function unmatched(actions: readonly Action[], others: readonly Action[]): Action[] {
  const remaining = [...others]
  return actions.filter(({ kind, target, content }) => {
    const at = remaining.findIndex((other) => other.kind === kind && other.target === target && other.content === content)
    if (at >= 0) remaining.splice(at, 1)
    return at < 0
  })
}

/** Compares two endings by outcome, writes and effects. Reasons and step names do not count. Returns undefined if they are the same. */
export function compareEndings(before: Ending, after: Ending): Pick<DifferentRun, 'reason' | 'before' | 'after'> | undefined {
  const removed = unmatched(before.actions, after.actions)
  const added = unmatched(after.actions, before.actions)
  const hasSameOutcome = before.outcome === after.outcome && before.hasFailure === after.hasFailure
  if (hasSameOutcome && removed.length + added.length === 0) return undefined
  return {
    reason: hasSameOutcome ? describeChange(removed, added) : `${describeOutcome(before)} → ${describeOutcome(after)}`,
    before: toRunEnding(before, removed, added),
    after: toRunEnding(after, added, removed),
  }
}

function describeChange(removed: readonly Action[], added: readonly Action[]): string {
  const kind = [...removed, ...added].some((action) => action.kind === 'write') ? 'write' : 'effect'
  const targetsOf = (actions: readonly Action[]) => actions.flatMap((action) => (action.kind === kind ? [action.target] : [])).sort()
  const [old, next] = [targetsOf(removed), targetsOf(added)]
  const noun = kind === 'write' ? 'writes' : 'messages'
  if (old.length !== next.length) return `${old.length < next.length ? 'More' : 'Fewer'} ${noun}`
  if (old.join() !== next.join()) return kind === 'write' ? 'Writes to another target' : 'Sends to another recipient'
  return kind === 'write' ? 'Writes another value' : 'Sends another message'
}

function toRunEnding({ actions, reason, ...ending }: Ending, changed: readonly Action[], others: readonly Action[]): RunEnding {
  const shown = actions.map((action) => {
    const { content, ...rest } = action
    const isChanged = changed.includes(action)
    const candidates = isChanged ? others.filter(({ kind, target }) => kind === action.kind && target === action.target) : []
    const other = candidates.find(({ node }) => node === action.node) ?? candidates[0]
    // A preview can hide the difference, such as a changed header. The content then shows it.
    const text = other?.text === action.text ? excerpt(content, other.content) : excerpt(action.text, other?.text)
    return { ...rest, target: excerpt(action.target), text, isChanged }
  })
  return { ...ending, reason: excerpt(reason), actions: shown }
}
