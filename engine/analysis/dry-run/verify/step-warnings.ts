import { splitReason } from '../../../../bricks/kit/warning'
import type { StepTrace } from '../../../protocol/evaluate/trace'
import type { Replay } from './replay'

/**
 * Keeps the steps’ doubts about their inputs. Nobody signs those, so a run stores none and only its replay shows them. A warning quotes a
 * member’s recording, so it counts only if more than `f` members have one for that step, and the most frequent text is kept.
 */
export function keepWarnings({ warnings }: Replay, members: readonly Readonly<Record<string, StepTrace>>[], f: number): void {
  for (const step of new Set(members.flatMap((traces) => Object.keys(traces)))) {
    const texts = members.flatMap(({ [step]: trace }) => (trace?.state === 'ok' && splitReason(trace.reason ?? '').warning) || [])
    const countOf = (text: string) => texts.filter((other) => other === text).length
    const [usual] = texts.toSorted((a, b) => countOf(b) - countOf(a))
    if (usual !== undefined && texts.length > f) warnings.set(step, usual)
  }
}
