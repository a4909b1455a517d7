import type { PlanSteps } from './plan-order'
import { downstreamOf, nextAfter, untilPause, upstreamOf } from './plan-order'

/**
 * What a dry run is asked to do: everything, the next brick, on to the next pause, up to a brick, or a brick and all after it. `all` uses live
 * sources and `sample` uses sample data. `repeat` and the partial runs use the same data as the result that is shown.
 */
export type Course =
  | { kind: 'all' | 'sample' | 'repeat' }
  | { kind: 'step' }
  | { kind: 'continue' }
  | { kind: 'to'; node: string }
  | { kind: 'from'; node: string }

/** Which steps are kept as they were, and which shall have run at the end. */
export interface Leg {
  kept: ReadonlySet<string>
  wanted: ReadonlySet<string>
}

/** Whether a run uses sample data. Values of a sample run are therefore never kept for a live one. */
export const usesSample = ({ kind }: Course, before: { sample?: true } | undefined): boolean =>
  kind === 'sample' || (kind !== 'all' && before?.sample === true)

/**
 * Plans a dry run. `ran` are the bricks whose last values still hold; `pauses` those to stop at. `idsOf` gives the steps of a brick
 * on the canvas, of which a custom brick has several.
 */
export function planCourse(
  course: Course,
  steps: PlanSteps,
  ran: ReadonlySet<string>,
  pauses: ReadonlySet<string>,
  idsOf = (node: string): readonly string[] => [node],
): Leg {
  const all = new Set(steps.map(({ id }) => id))
  const none = new Set<string>()
  switch (course.kind) {
    case 'all':
    case 'sample':
    case 'repeat':
      return { kept: none, wanted: untilPause(steps, none, pauses) }
    case 'step': {
      const next = nextAfter(steps, ran)
      // Everything has run: it begins again.
      return next === undefined ? { kept: none, wanted: new Set([...all].slice(0, 1)) } : { kept: ran, wanted: new Set([...ran, next]) }
    }
    case 'continue':
      return { kept: ran, wanted: untilPause(steps, ran, pauses) }
    case 'to':
      return { kept: none, wanted: new Set(idsOf(course.node).flatMap((id) => [...upstreamOf(steps, id)])) }
    case 'from': {
      const again = downstreamOf(steps, idsOf(course.node))
      return { kept: new Set([...ran].filter((id) => !again.has(id))), wanted: all }
    }
  }
}
