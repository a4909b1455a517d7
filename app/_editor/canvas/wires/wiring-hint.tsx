'use client'
import { useConnection, useStore, ViewportPortal } from '@xyflow/react'
import { useEditorStore } from '../../state/context'
import { dropOnPort } from './drop-on-port'

/** Says next to the pointer why the wire being drawn may not end at the port under it. */
export function WiringHint() {
  const store = useEditorStore()
  const zoom = useStore((state) => state.transform[2])
  const { fromHandle, toHandle, isValid, to } = useConnection()
  if (isValid !== false || !to) return null
  const drop = dropOnPort(store.getState(), { fromHandle, toHandle })
  if (!drop || !('reason' in drop)) return null
  return (
    <ViewportPortal>
      <p
        role="tooltip"
        className="pointer-events-none absolute z-toast w-max max-w-64 origin-top-left rounded-2 bg-ink px-2 py-1 text-canvas text-xs leading-tight shadow-2"
        style={{ transform: `translate(${to.x}px, ${to.y}px) scale(${1 / zoom}) translate(14px, 16px)` }}
      >
        {drop.reason}
      </p>
    </ViewportPortal>
  )
}
