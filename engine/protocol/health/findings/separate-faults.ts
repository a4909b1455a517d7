import type { HealthFacts } from '../facts'
import { deploymentSubjectOf, type Problem } from './finding'
import { beganTogether, canExplain, createRootFinder, isStreak, type Reads } from './symptoms'

/** The subject of a fault that began while another held the empty one. Its name is that of earlier releases, which used it only for delays. */
export const SECOND_SUBJECT = deploymentSubjectOf('delay')

const foundMs = ({ deadlineMs, sinceMs }: Problem): number => deadlineMs ?? sinceMs ?? 0

/**
 * Failed runs and delays share the empty subject, because they often say the same in several ways. This gives `SECOND_SUBJECT` to those
 * that belong to a later fault, so that the first one’s alert cannot silence them.
 */
export function withSeparateFaults(problems: readonly Problem[], facts: Reads & Pick<HealthFacts, 'details'>): Problem[] {
  const rootOf = createRootFinder(problems, facts)
  const [firstMs, secondMs] = [facts.details?.firstFaultSinceMs ?? null, facts.details?.secondFaultSinceMs ?? null]

  function isSameFault(earlier: Problem, later: Problem): boolean {
    if (beganTogether(earlier.sinceMs, later.sinceMs) || canExplain(earlier, later, facts) || canExplain(later, earlier, facts)) return true
    if (rootOf(earlier).subject !== '' && rootOf(earlier) === rootOf(later)) return true
    if (isStreak(earlier) || isStreak(later)) return false
    // One delay leads to others, but none keeps a signed write from its chain.
    return later.cause !== 'write_late' || later.chain === earlier.chain
  }

  /** Whether the second subject’s alert is the newest open one that began before a problem, which may then be a later stage of its fault. */
  function followsSecond({ sinceMs }: Problem): boolean {
    const begun = [firstMs, secondMs].filter((ms): ms is number => ms !== null && ms <= (sinceMs ?? 0))
    return Math.max(...begun) === secondMs
  }

  const subjects = new Map<Problem, string>()
  function subjectOf(problem: Problem): string {
    // A fault keeps the subject of its open alert, which would otherwise announce a recovery.
    if (secondMs !== null && beganTogether(secondMs, problem.sinceMs)) return SECOND_SUBJECT
    const taken = new Set(subjects.values())
    // A third fault takes the empty subject only once the first fault’s alert has ended, or that fault would never recover.
    const canTakeFirst = taken.has(SECOND_SUBJECT) && firstMs === null
    const isSecond = taken.has('') || (followsSecond(problem) && !canTakeFirst)
    const [, shared] = [...subjects].find(([earlier]) => isSameFault(earlier, problem)) ?? []
    return shared ?? (isSecond ? SECOND_SUBJECT : '')
  }
  for (const problem of problems.filter(({ subject }) => subject === '').sort((a, b) => foundMs(a) - foundMs(b)))
    subjects.set(problem, subjectOf(problem))
  return problems.map((problem) => ({ ...problem, subject: subjects.get(problem) ?? problem.subject }))
}
