'use client'
import { Braces } from 'lucide-react'
import { type ReactNode, useRef, useState } from 'react'
import { type Graph, type Parameter, parameterAt } from '@/engine/core'
import { cx } from '../../_ui/cx'
import { useEditor, useEditorStore } from '../state/context'
import { detachWithin, isWithin, parametersWithin, type Setting } from './bindings'
import { templateAt } from './bound-text'
import { EditDialog, MakeDialog } from './dialogs'
import { parameterTexts as texts } from './texts'

interface PromotableProps {
  setting: Setting
  /** The setting’s label. */
  title: string
  propose: (graph: Graph) => Parameter
  /** Draws the field, with `action` beside its label. */
  children: (action: ReactNode) => ReactNode
}

type OpenDialog = { kind: 'make'; proposed: Parameter; selected: string } | { kind: 'edit'; name: string }

/** Wraps a field of the inspector with the button that makes it a parameter, and names the parameters that fill it. */
export function Promotable({ setting, title, propose, children }: PromotableProps) {
  const store = useEditorStore()
  const graph = useEditor((state) => state.history.present)
  const readOnly = useEditor((state) => state.readOnly)
  const frame = useRef<HTMLDivElement>(null)
  const button = useRef<HTMLButtonElement>(null)
  const [dialog, setDialog] = useState<OpenDialog>()
  const parameters = parametersWithin(graph, setting)
  const whole = templateAt(graph, setting) === undefined ? parameterAt(graph, setting) : undefined
  const edited = dialog?.kind === 'edit' ? graph.meta.parameters?.find(({ name }) => name === dialog.name) : undefined
  const close = () => setDialog(undefined)

  function open() {
    setDialog(
      whole ? { kind: 'edit', name: whole.name } : { kind: 'make', proposed: propose(graph), selected: selectedText(frame.current) },
    )
  }
  function detach() {
    const { commit, announce } = store.getState()
    commit((now) => ({ graph: detachWithin(now, setting) }))
    announce(texts.detached)
    button.current?.focus()
  }
  // The name is the same for every setting, so that searching for a field by its label finds only the field.
  const label = whole ? texts.edit : texts.make
  const action = readOnly ? undefined : (
    <button
      ref={button}
      type="button"
      data-field-action
      aria-label={label}
      aria-description={title}
      aria-haspopup="dialog"
      title={label}
      onClick={open}
      className={cx(
        '-my-1.5 -mr-1.5 flex size-control-sm shrink-0 items-center justify-center self-center rounded-2 pointer-coarse:my-0 hover:bg-hover',
        parameters.length > 0
          ? 'text-accent'
          : 'text-ink-3 opacity-0 hover:text-ink group-focus-within/setting:opacity-100 group-hover/setting:opacity-100 pointer-coarse:opacity-100',
      )}
    >
      <Braces size={12} aria-hidden="true" />
    </button>
  )
  return (
    <div ref={frame} className="group/setting min-w-0">
      {children(action)}
      {parameters.length > 0 && (
        <div className="mb-1 flex items-start justify-between gap-2 rounded-2 bg-accent-soft px-2 text-2xs text-ink-2">
          <ul className="min-w-0">
            {parameters.map(({ name, label, settings }) => {
              const others = settings.filter((binding) => !isWithin(binding, setting)).length
              return (
                <li key={name} className="break-words py-1">
                  {whole ? texts.whole : texts.part} <span className="figures">{name}</span>
                  {label !== title && ` (${label})`}
                  {others > 0 && `, ${texts.shared(others)}`}
                </li>
              )
            })}
          </ul>
          {!readOnly && (
            <button
              type="button"
              aria-description={title}
              className="min-h-6 shrink-0 rounded-2 text-accent hover:underline pointer-coarse:min-h-11"
              onClick={detach}
            >
              {texts.detach}
            </button>
          )}
        </div>
      )}
      {dialog?.kind === 'make' && <MakeDialog setting={setting} proposed={dialog.proposed} selected={dialog.selected} onClose={close} />}
      {edited && <EditDialog parameter={edited} onClose={close} />}
    </div>
  )
}

/** A text field keeps its selection when it loses the focus. */
function selectedText(frame: HTMLElement | null): string {
  const field = frame?.querySelector<HTMLInputElement | HTMLTextAreaElement>('input, textarea')
  return field?.value.slice(field.selectionStart ?? 0, field.selectionEnd ?? 0) ?? ''
}
