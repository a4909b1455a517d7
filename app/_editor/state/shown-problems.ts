import { AGREEMENT_CODES } from '../edit/plumbing/agreement-codes'
import type { EditorState } from './editor-state'
import type { Problem } from './problems'

const keyOf = ({ node, path, port }: Problem): string => `${node}/${path}/${port}`

const shownCache = new WeakMap<readonly Problem[], { before: readonly Problem[]; shown: readonly Problem[] }>()

/**
 * Returns the problems to show. While the user types, what the half-typed text makes wrong counts as unfinished. An entry that was wrong
 * before stays so until it is corrected. The result keeps its identity, so that it can be a store selector’s.
 */
export function shownProblems({
  compiled: { problems },
  beforeTyping,
}: Pick<EditorState, 'compiled' | 'beforeTyping'>): readonly Problem[] {
  if (!beforeTyping) return problems
  const cached = shownCache.get(problems)
  if (cached?.before === beforeTyping) return cached.shown
  const wasWrong = new Set(beforeTyping.filter(({ kind }) => kind === 'wrong').map(keyOf))
  const shown = problems.map((one): Problem => (one.kind === 'wrong' && !wasWrong.has(keyOf(one)) ? { ...one, kind: 'unfinished' } : one))
  shownCache.set(problems, { before: beforeTyping, shown })
  return shown
}

/** The first step that the workflow still needs. A workflow that is only shown has none. */
export const nextStepOf = (state: Pick<EditorState, 'compiled' | 'beforeTyping' | 'readOnly'>): Problem | undefined =>
  state.readOnly ? undefined : shownProblems(state).find(({ kind }) => kind !== 'warning')

/** Returns the problem that stands for several: a wrong entry, else a step, else a warning. */
export const mostUrgent = (problems: readonly Problem[]): Problem | undefined =>
  problems.find(({ kind }) => kind === 'wrong') ?? problems.find(({ kind }) => kind === 'unfinished') ?? problems[0]

/**
 * Counts the wrong entries and the warnings. A step that is still to do is not called a problem. A missing agreement is, because the editor
 * adds one while the user builds, so it was deleted or the workflow comes from elsewhere.
 */
export const countProblems = (problems: readonly Problem[]): number =>
  problems.filter(({ kind, code }) => kind !== 'unfinished' || AGREEMENT_CODES.includes(code)).length
