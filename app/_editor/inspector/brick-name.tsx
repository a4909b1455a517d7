'use client'
import { Pencil } from 'lucide-react'
import { useRef } from 'react'
import { type GraphNode, MAX_BRICK_NAME_LENGTH } from '@/engine/core'
import { nameBrick } from '../edit/name-brick'
import { useEditor, useEditorStore } from '../state/context'
import { editorTexts } from '../texts'

interface BrickNameProps {
  node: GraphNode
  /** What the brick is called without a name. */
  title: string
}

/** The inspector’s heading, which becomes a field for the brick’s name when it is clicked or the brick is renamed. */
export function BrickName({ node, title }: BrickNameProps) {
  const store = useEditorStore()
  const readOnly = useEditor((state) => state.readOnly)
  const isEditing = useEditor((state) => state.editing === node.id)
  if (isEditing) return <NameField node={node} title={title} />
  const label = node.name ?? title
  return (
    <h2 className="truncate font-strong text-sm leading-tight">
      {readOnly ? (
        label
      ) : (
        <button
          type="button"
          title={editorTexts.edit.titles.renameBrick}
          className="group flex max-w-full items-center gap-1.5 rounded-1"
          onClick={() => store.getState().set({ editing: node.id })}
        >
          <span className="truncate">{label}</span>
          <Pencil size={11} aria-hidden="true" className="shrink-0 text-ink-3 group-hover:text-ink" />
        </button>
      )}
    </h2>
  )
}

/** Enter or leaving the field keeps the name, and Escape discards it. */
function NameField({ node, title }: BrickNameProps) {
  const store = useEditorStore()
  const hasEnded = useRef(false)
  function end(text: string | undefined) {
    // Removing the focused field blurs it, which must not save a name that Escape has discarded.
    if (hasEnded.current) return
    hasEnded.current = true
    const state = store.getState()
    if (text !== undefined) state.commit((graph) => nameBrick(graph, node.id, text))
    state.set({ editing: undefined })
  }
  return (
    <input
      // biome-ignore lint/a11y/noAutofocus: the field opens because the user asked to type in it
      autoFocus
      aria-label={editorTexts.edit.titles.brickName}
      defaultValue={node.name ?? ''}
      placeholder={title}
      maxLength={MAX_BRICK_NAME_LENGTH}
      className="h-6 w-full rounded-2 border border-line-field bg-raised px-1.5 font-strong text-sm pointer-coarse:text-touch"
      onFocus={(event) => event.target.select()}
      onBlur={(event) => end(event.target.value)}
      onKeyDown={(event) => {
        const endsEdit = (event.key === 'Enter' || event.key === 'Escape') && !event.nativeEvent.isComposing
        if (!endsEdit) return
        event.preventDefault()
        event.stopPropagation()
        end(event.key === 'Enter' ? event.currentTarget.value : undefined)
        store.getState().canvas?.focus(node.id)
      }}
    />
  )
}
