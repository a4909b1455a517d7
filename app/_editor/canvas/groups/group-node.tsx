'use client'
import { Handle, type NodeProps, Position } from '@xyflow/react'
import { ChevronDown, ChevronRight, CircleAlert, TriangleAlert } from 'lucide-react'
import { memo } from 'react'
import { labelOfPort } from '@/app/_graph/brick-layout'
import type { PortRef } from '@/engine/core'
import { cx } from '../../../_ui/cx'
import { foldGroup } from '../../commands/parts'
import { useRun } from '../../commands/use-run'
import { editGroup } from '../../edit/groups'
import { slotY } from '../../edit/layout/group-frame'
import { useEditor, useEditorStore } from '../../state/context'
import { wireKey } from '../../state/store'
import { editorTexts } from '../../texts'
import { cardTexts } from '../../texts/cards'
import { useBrickLayouts } from '../nodes/brick-layouts-context'
import type { GroupNode } from '../note-group-nodes'

/** A group: a tinted frame with its name behind its bricks, or one box for all of them. */
export const GroupNodeView = memo(function GroupNodeView({ id, data: { drawn, worst }, selected }: NodeProps<GroupNode>) {
  const { group, box, entering, leaving } = drawn
  const texts = editorTexts.group
  const store = useEditorStore()
  const run = useRun()
  const readOnly = useEditor((state) => state.readOnly)
  const editing = useEditor((state) => state.editing === id)
  const isCollapsed = group.collapsed === true
  const Chevron = isCollapsed ? ChevronRight : ChevronDown
  const SeverityIcon = worst === 'error' ? CircleAlert : TriangleAlert
  const edit = () => !readOnly && store.getState().set({ editing: id })
  return (
    <div
      data-selected={selected || undefined}
      className={cx('group-frame', `part-${group.colour}`, isCollapsed && 'group-box')}
      style={{ width: box.width, height: box.height }}
    >
      {/* biome-ignore lint/a11y/noStaticElementInteractions: Enter on the selected group renames it too */}
      <header className="group-bar" onDoubleClick={edit}>
        <button
          type="button"
          disabled={readOnly}
          aria-expanded={!isCollapsed}
          aria-label={isCollapsed ? texts.unfold : texts.fold}
          className="nodrag flex size-6 shrink-0 items-center justify-center rounded-2 hover:bg-hover"
          onClick={() => {
            store.getState().select([id])
            run(foldGroup)
          }}
        >
          <Chevron size={14} aria-hidden="true" />
        </button>
        {editing ? (
          <NameField id={group.id} name={group.name} onDone={() => store.getState().set({ editing: undefined })} />
        ) : (
          <span className="min-w-0 flex-1 truncate font-strong text-xs">{group.name || texts.unnamed}</span>
        )}
        {isCollapsed && worst && (
          <SeverityIcon
            size={14}
            role="img"
            aria-label={worst === 'error' ? editorTexts.hasProblem : cardTexts.hasWarning}
            className={worst === 'error' ? 'shrink-0 text-bad' : 'shrink-0 text-warn'}
          />
        )}
        {!isCollapsed && (
          <span className="shrink-0 whitespace-nowrap text-2xs text-ink-3">{editorTexts.inspector.bricks(group.nodes.length)}</span>
        )}
      </header>
      {isCollapsed && <p className="px-9 text-2xs text-ink-3 leading-tight">{editorTexts.inspector.bricks(group.nodes.length)}</p>}
      {entering.map((wire, at) => (
        <Slot key={wireKey(wire)} id={`in:${wireKey(wire)}`} end={wire.to} y={slotY(at)} direction="in" width={box.width} />
      ))}
      {leaving.map((wire, at) => (
        <Slot key={wireKey(wire)} id={`out:${wireKey(wire)}`} end={wire.from} y={slotY(at)} direction="out" width={box.width} />
      ))}
    </div>
  )
})

/** Where a wire meets a folded group. */
function Slot({ id, end, y, direction, width }: { id: string; end: PortRef; y: number; direction: 'in' | 'out'; width: number }) {
  const isInput = direction === 'in'
  const name = labelOfPort(useBrickLayouts().get(end.node), end.port, isInput ? 'input' : 'output')
  return (
    <>
      <Handle
        id={id}
        type={isInput ? 'target' : 'source'}
        position={isInput ? Position.Left : Position.Right}
        isConnectable={false}
        className="group-slot"
        style={{ left: isInput ? 0 : width, top: y }}
      />
      <span className={cx('absolute max-w-24 truncate text-2xs text-ink-2', isInput ? 'left-3' : 'right-3')} style={{ top: y - 8 }}>
        {name}
      </span>
    </>
  )
}

/** The field for renaming a group. Enter, Escape or blur ends the edit. */
function NameField({ id, name, onDone }: { id: string; name: string; onDone: () => void }) {
  const store = useEditorStore()
  return (
    <input
      // biome-ignore lint/a11y/noAutofocus: the field opens on the wish to type in it
      autoFocus
      aria-label={editorTexts.group.name}
      value={name}
      maxLength={80}
      className="nodrag h-6 min-w-0 flex-1 rounded-2 border border-line-field bg-raised px-1.5 font-strong text-xs pointer-coarse:text-touch"
      onFocus={(event) => event.target.select()}
      onChange={(event) => {
        const state = store.getState()
        state.commit(editGroup(state.history.present, id, { name: event.target.value }), `group:${id}`)
      }}
      onBlur={() => {
        store.getState().endUndoStep()
        onDone()
      }}
      onKeyDown={(event) => {
        if (event.key !== 'Enter' && event.key !== 'Escape') return
        event.preventDefault()
        event.stopPropagation()
        const node = event.currentTarget.closest<HTMLElement>('.react-flow__node')
        event.currentTarget.blur()
        node?.focus()
      }}
    />
  )
}
