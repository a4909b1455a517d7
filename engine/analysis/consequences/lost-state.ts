import { type Consequence, splitFirstSentence, type VersionWarning } from './consequence'
import { GUARDS, isGuard } from './known-changes'
import { consequenceTexts } from './texts'
import { brickOf, matchSteps, titleOf, type Versions } from './version'

const texts = consequenceTexts.state

/** How an upgrade resets the whole state: by the change to operators, or to an empty or earlier state. */
export type StateReset = 'changeover' | 'empty' | 'earlier'

/** The codes of the quote’s warnings that {@link listLostState} covers. */
export const STATE_CODES = ['state_discarded', 'deduplication_changed', 'state_restarted', 'state_code_changed', 'changeover_final']

/**
 * The state that an upgrade discards. A reset of the whole state stands for every brick, but not for a trigger’s message keys, nor for a
 * deleted guard, which stays missing after the reset.
 */
export function listLostState(
  warnings: readonly VersionWarning[],
  stateReset: StateReset | undefined,
  versions: Versions | undefined,
): Consequence[] {
  const reset = stateReset && (stateReset === 'changeover' ? texts.changeover : texts.rewound(stateReset === 'empty'))
  const stepOf = (side: keyof Versions, node: string | undefined) => versions?.[side].plan.steps.find(({ id }) => id === node)
  const isListed = ({ code, node }: VersionWarning) => {
    if (code !== 'state_restarted') return code === 'deduplication_changed' || (code === 'state_discarded' && !reset)
    const step = stepOf('was', node)
    // A renamed or removed brick gets more specific words from `listForgotten`.
    return step?.kind === 'trigger' || (!reset && step?.brick === stepOf('now', node)?.brick)
  }
  const quoted = warnings.filter(isListed)
  const lost = quoted.map(({ code, message, remedy, renamed, node }): Consequence => {
    const step = stepOf('was', node)
    const isReplay = code === 'deduplication_changed' || step?.kind === 'trigger'
    const repeats = code === 'state_restarted' ? texts.restarts : texts.repeats
    const result = step && brickOf(step)?.flow?.hold ? texts.releases : isReplay ? texts.replays : repeats
    return {
      ...{ harm: 'state', code, result, cause: splitFirstSentence(message)[0], remedy: splitFirstSentence(remedy)[0] },
      ...(renamed && { fix: { kind: 'carry-state', rename: renamed } }),
    }
  })
  const forgotten = versions ? listForgotten(versions, quoted, reset !== undefined) : []
  const isEmptied = stateReset === 'changeover' || stateReset === 'empty'
  const misread = warnings
    .filter(({ code }) => code === 'state_code_changed' && !isEmptied)
    .map(
      ({ code, message, remedy }): Consequence => ({
        harm: 'data',
        code,
        result: texts.misread,
        cause: splitFirstSentence(message)[0],
        remedy,
      }),
    )
  return [...(reset ? [{ harm: 'state' as const, ...reset }] : []), ...lost, ...forgotten, ...misread]
}

/** Lists the renamed and removed bricks whose state guards no call, such as a counter or the window of an average. */
function listForgotten({ was, now }: Versions, quoted: readonly VersionWarning[], isReset: boolean): Consequence[] {
  // A gate compares with the value on chain, so it loses nothing that matters.
  const stateful = was.plan.steps.filter((step) => brickOf(step)?.stateful && !brickOf(step)?.flow?.gate)
  const { pairs, removed } = matchSteps(stateful, now.plan.steps)
  const isUnreported = ({ id }: { id: string }) => !quoted.some(({ node }) => node === id)
  return [
    ...pairs
      .filter(([old, next]) => !isReset && old.id !== next.id && isUnreported(old))
      .map(
        ([old, next]): Consequence => ({
          harm: 'state',
          ...texts.renamed(titleOf(old), old.id, next.id),
          fix: { kind: 'carry-state', rename: { id: next.id, formerId: old.id } },
        }),
      ),
    ...removed
      .filter((step) => isUnreported(step) && (!isReset || isGuard(step)))
      .map((step): Consequence => ({ harm: 'state', ...texts.removed(titleOf(step), GUARDS[step.brick]) })),
  ]
}
