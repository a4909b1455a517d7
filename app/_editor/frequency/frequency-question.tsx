'use client'
import { Fragment, useEffect, useId, useMemo, useState } from 'react'
import { Select } from '@/app/_ui/controls/select'
import { cx } from '@/app/_ui/cx'
import type { PortRef } from '@/engine/core'
import { isPlaceholderBrick } from '../catalogue/brick-metadata'
import { withBricks } from '../catalogue/load-bricks'
import { useEditor, useEditorStore } from '../state/context'
import type { Answer } from './answers'
import { keyValuesOf, proposeKey } from './key-values'
import { type Choice, GUARD_BRICKS, setFrequency } from './set-frequency'
import { frequencyTexts as texts } from './texts'

const CHOICES: readonly Choice[] = ['every_run', 'on_change', 'per_value', 'once']

/** Asks how often a call or message happens, and builds the answer on the canvas. It renders nothing where each run is work of its own. */
export function FrequencyQuestion({ node }: { node: string }) {
  const answer = useEditor((state) => state.compiled.answers?.get(node))
  return answer?.needsChoice ? <Question key={node} node={node} answer={answer} /> : null
}

function Question({ node, answer }: { node: string; answer: Answer }) {
  const store = useEditorStore()
  const name = useId()
  const readOnly = useEditor((state) => state.readOnly)
  const isGuardLoaded = useEditor(({ bricks }) =>
    GUARD_BRICKS.every((id) => bricks.some((brick) => brick.id === id && !isPlaceholderBrick(brick))),
  )
  useEffect(() => withBricks(store, GUARD_BRICKS, () => {}), [store])
  const { impossible, keys, hasValues } = useMemo(() => {
    const { history, catalogue, compiled } = store.getState()
    const isPossible = (choice: Choice, key?: PortRef) =>
      !isGuardLoaded || setFrequency(history.present, catalogue, node, choice, key) !== undefined
    const values = keyValuesOf({ graph: history.present, views: compiled.views, catalogue }, node)
    const keys = values.filter(({ from }) => isPossible('per_value', from))
    const impossible = CHOICES.filter((choice) => (choice === 'per_value' ? keys.length === 0 && !answer.key : !isPossible(choice)))
    return { impossible, keys, hasValues: values.length > 0 }
  }, [store, node, answer, isGuardLoaded])
  const chosen = answer.isOpen ? undefined : choiceOf(answer)

  const [isPickingKey, setPickingKey] = useState(false)

  function pick(choice: Choice) {
    const key = choice === 'per_value' ? proposeKey(keys)?.from : undefined
    if (choice === 'per_value' && !key) setPickingKey(true)
    else choose(choice, key)
  }

  function choose(choice: Choice, key?: PortRef) {
    setPickingKey(false)
    withBricks(store, GUARD_BRICKS, () => {
      // The wires that a function just typed calls for must be drawn before this edit.
      store.getState().finishSettings()
      const state = store.getState()
      const graph = setFrequency(state.history.present, state.catalogue, node, choice, key)
      if (!graph) return
      state.endUndoStep()
      // A key needs an exact agreement, which the plumbing of `add` provides.
      state.add({ graph })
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
        const obstacle = obstacleTo(choice, answer, impossible, hasValues)
        const showsKeys = choice === 'per_value' && keys.length > 0 && (isPickingKey || chosen === choice)
        const isGoverned = choice === 'every_run' && answer.kind === 'governed' && !answer.hasGuard
        const label = isGoverned ? texts.governedOption(answer.governedBy) : texts.options[choice]
        return (
          <Fragment key={choice}>
            <label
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
                onChange={() => pick(choice)}
                className="mt-0.5 size-3.5 shrink-0 accent-accent"
              />
              <span className="min-w-0">
                <span className="block text-xs">{label}</span>
                <span id={`${name}-${choice}`} className="block text-2xs text-ink-2">
                  {obstacle ?? (isGoverned ? '' : hintFor(choice, answer))}
                </span>
              </span>
            </label>
            {showsKeys && (
              <div className="py-1 pr-1.5 pl-7">
                <Select
                  label={texts.keyLabel}
                  placeholder={texts.keyLabel}
                  disabled={readOnly}
                  value={answer.key ? optionOf(answer.key.from) : ''}
                  options={keys.map(({ from, name }) => ({ value: optionOf(from), label: name }))}
                  onValueChange={(option) => choose(choice, keys.find(({ from }) => optionOf(from) === option)?.from)}
                />
              </div>
            )}
          </Fragment>
        )
      })}
    </div>
  )
}

const optionOf = ({ node, port }: PortRef): string => `${node}.${port}`

/** Returns the option that describes a call. None does if its Only once is wired in another way than the options build. */
function choiceOf({ kind, hasGuard }: Answer): Choice | undefined {
  if (kind !== 'governed') return kind
  return hasGuard ? undefined : 'every_run'
}

function obstacleTo(
  choice: Choice,
  { hasCondition, governedBy }: Answer,
  impossible: readonly Choice[],
  hasValues: boolean,
): string | undefined {
  if (choice === 'per_value' && impossible.includes(choice)) return hasValues ? texts.cannotCountValues : texts.needsValue
  if (choice === 'on_change' && !hasCondition) return texts.needsCondition
  return impossible.includes(choice) ? texts.needsRewiring(governedBy) : undefined
}

function hintFor(choice: Choice, { hasCondition, key }: Answer): string {
  if (choice === 'per_value' && key) return texts.capacityHint(key.capacity)
  return choice === 'every_run' && hasCondition ? texts.conditionalHint : texts.hints[choice]
}
