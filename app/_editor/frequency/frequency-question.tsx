'use client'
import { useEffect, useId, useMemo } from 'react'
import { cx } from '@/app/_ui/cx'
import { isPlaceholderBrick } from '../catalogue/brick-metadata'
import { withBricks } from '../catalogue/load-bricks'
import { useEditor, useEditorStore } from '../state/context'
import type { Answer } from './answers'
import { type Choice, GUARD_BRICK, setFrequency } from './set-frequency'
import { frequencyTexts as texts } from './texts'

const CHOICES: readonly Choice[] = ['every_run', 'on_change', 'once']

/** Asks how often a call or message happens, and builds the answer on the canvas. It renders nothing where each run is work of its own. */
export function FrequencyQuestion({ node }: { node: string }) {
  const answer = useEditor((state) => state.compiled.answers?.get(node))
  return answer?.needsChoice ? <Question node={node} answer={answer} /> : null
}

function Question({ node, answer }: { node: string; answer: Answer }) {
  const store = useEditorStore()
  const name = useId()
  const readOnly = useEditor((state) => state.readOnly)
  const isGuardLoaded = useEditor(({ bricks }) => bricks.some((brick) => brick.id === GUARD_BRICK && !isPlaceholderBrick(brick)))
  useEffect(() => withBricks(store, [GUARD_BRICK], () => {}), [store])
  // biome-ignore lint/correctness/useExhaustiveDependencies: each compilation gives a new answer, and moving a brick changes no option
  const impossible = useMemo(() => {
    const { history, catalogue } = store.getState()
    return CHOICES.filter((choice) => isGuardLoaded && !setFrequency(history.present, catalogue, node, choice))
  }, [store, node, answer, isGuardLoaded])
  const chosen = answer.isOpen ? undefined : choiceOf(answer)

  function choose(choice: Choice) {
    withBricks(store, [GUARD_BRICK], () => {
      // The wires that a function just typed calls for must be drawn before this edit.
      store.getState().finishSettings()
      const state = store.getState()
      const graph = setFrequency(state.history.present, state.catalogue, node, choice)
      if (!graph) return
      state.endUndoStep()
      state.commit({ graph })
      state.announce(texts.chosen(texts.options[choice]))
      // The canvas has the call’s new position only after it has rendered.
      requestAnimationFrame(() => state.canvas?.reveal(node))
    })
  }

  return (
    <div
      role="radiogroup"
      data-frequency-question=""
      aria-labelledby={name}
      className={cx('mx-4 mb-3 min-w-0 rounded-2 border p-1.5', answer.isOpen ? 'border-accent' : 'border-line')}
    >
      <p id={name} className="px-1.5 pb-1 font-strong text-xs">
        {texts.question}
      </p>
      {CHOICES.map((choice) => {
        const obstacle = obstacleTo(choice, answer, impossible)
        const isGoverned = choice === 'every_run' && answer.kind === 'governed' && !answer.hasGuard
        const label = isGoverned ? texts.governedOption(answer.governedBy) : texts.options[choice]
        return (
          <label
            key={choice}
            className={cx(
              'flex items-start gap-2 rounded-2 px-1.5 py-1 pointer-coarse:min-h-11 has-focus-visible:shadow-[var(--ring)]',
              chosen === choice && 'bg-accent-soft',
              obstacle ? 'text-ink-3' : 'cursor-pointer hover:bg-hover',
            )}
          >
            <input
              type="radio"
              data-field-action=""
              name={name}
              aria-label={label}
              aria-describedby={`${name}-${choice}`}
              checked={chosen === choice}
              disabled={readOnly || obstacle !== undefined}
              onChange={() => choose(choice)}
              className="mt-0.5 size-3.5 shrink-0 accent-accent"
            />
            <span className="min-w-0">
              <span className="block text-xs">{label}</span>
              <span id={`${name}-${choice}`} className="block text-2xs text-ink-2">
                {obstacle ?? (isGoverned ? '' : hintFor(choice, answer))}
              </span>
            </span>
          </label>
        )
      })}
    </div>
  )
}

/** Returns the option that describes a call. None does if its Only once is wired in another way than the options build. */
function choiceOf({ kind, hasGuard }: Answer): Choice | undefined {
  if (kind !== 'governed') return kind
  return hasGuard ? undefined : 'every_run'
}

function obstacleTo(choice: Choice, { hasCondition, governedBy }: Answer, impossible: readonly Choice[]): string | undefined {
  if (choice === 'on_change' && !hasCondition) return texts.needsCondition
  return impossible.includes(choice) ? texts.needsRewiring(governedBy) : undefined
}

const hintFor = (choice: Choice, { hasCondition }: Answer): string =>
  choice === 'every_run' && hasCondition ? texts.conditionalHint : texts.hints[choice]
