'use client'
import { ArrowDown, ArrowUp, Pencil, X } from 'lucide-react'
import { useId, useRef, useState } from 'react'
import { formatParameter } from '@/app/_graph/custom-bricks'
import { IconButton } from '@/app/_ui/controls/icon-button'
import { type Parameter, removeParameter, withReusables } from '@/engine/core'
import { moveItem } from '../inspector/widgets/move-item'
import { useEditor, useEditorStore } from '../state/context'
import { EditDialog } from './dialogs'
import { resolveField } from './fields/resolve-field'
import { parameterTexts as texts } from './texts'

/** A workflow’s parameters in the order of its form, to edit, reorder and remove. */
export function ParameterList() {
  const store = useEditorStore()
  const shown = useEditor((state) => state.history.present)
  const catalogue = useEditor((state) => state.catalogue)
  const { parameters = [] } = shown.meta
  const readOnly = useEditor((state) => state.readOnly)
  const id = useId()
  const heading = useRef<HTMLHeadingElement>(null)
  const [editing, setEditing] = useState<string>()
  const edited = parameters.find(({ name }) => name === editing)

  function move(from: number, to: number, button: HTMLElement) {
    if (to < 0 || to >= parameters.length) return
    const { commit, announce } = store.getState()
    commit((graph) => ({ graph: withReusables(graph, { parameters: moveItem(parameters, from, to) }) }))
    announce(texts.moved(to + 1, parameters.length))
    // Moving a row in the DOM takes the focus from its button.
    requestAnimationFrame(() => button.focus())
  }
  function remove({ name, label }: Parameter) {
    const { commit, announce, canvas } = store.getState()
    commit((graph) => ({ graph: removeParameter(graph, name) }))
    announce(texts.removed(label))
    if (parameters.length > 1) heading.current?.focus()
    else canvas?.focusCanvas()
  }
  return (
    <section>
      <h3 ref={heading} tabIndex={-1} className="mb-1 font-medium text-ink-2 text-xs outline-none">
        {texts.list}
      </h3>
      <ul className="rounded-2 border border-line">
        {parameters.map((parameter, at) => {
          const { name, label, settings } = parameter
          const value = formatParameter(parameter, parameter.default, resolveField(shown, catalogue, parameter).field.schema)
          const shared = { size: 'sm', 'aria-describedby': `${id}${name}` } as const
          return (
            <li key={name} className="flex items-center border-line border-t py-1 pr-1 pl-2 first:border-t-0">
              <div className="min-w-0 flex-1">
                <p id={`${id}${name}`} className="truncate text-xs">
                  {label || name}
                </p>
                <p className="wrap-anywhere line-clamp-3 text-2xs text-ink-3">
                  {[texts.fills(settings.length), value].filter(Boolean).join(' · ')}
                </p>
              </div>
              {!readOnly && (
                <>
                  {parameters.length > 1 &&
                    [-1, 1].map((by) => (
                      <IconButton
                        key={by}
                        {...shared}
                        label={by < 0 ? texts.moveUp : texts.moveDown}
                        className={parameters[at + by] ? '' : 'opacity-40'}
                        icon={by < 0 ? <ArrowUp size={13} aria-hidden="true" /> : <ArrowDown size={13} aria-hidden="true" />}
                        onClick={({ currentTarget }) => move(at, at + by, currentTarget)}
                      />
                    ))}
                  <IconButton
                    {...shared}
                    label={texts.edit}
                    icon={<Pencil size={13} aria-hidden="true" />}
                    onClick={() => setEditing(name)}
                  />
                  <IconButton
                    {...shared}
                    label={texts.remove}
                    icon={<X size={13} aria-hidden="true" />}
                    onClick={() => remove(parameter)}
                  />
                </>
              )}
            </li>
          )
        })}
      </ul>
      {edited && <EditDialog parameter={edited} onClose={() => setEditing(undefined)} />}
    </section>
  )
}
