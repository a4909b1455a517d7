'use client'
import { Handle, Position } from '@xyflow/react'
import { type KeyboardEvent, memo } from 'react'
import type { PortLayout } from '@/app/_graph/brick-layout'
import { TypeGlyph } from '@/app/_graph/marks/type-glyph'
import { cx } from '@/app/_ui/cx'

const SIDES = { left: Position.Left, right: Position.Right, top: Position.Top, bottom: Position.Bottom } as const

/**
 * A port: a glyph on the brick’s edge inside a 24-px pointer target. While a wire is being drawn, the port is `highlighted` if the wire may
 * end here, and `dimmed` if it may not.
 */
export const Port = memo(function Port({
  port,
  brick,
  hideGlyph,
  focusable,
  highlighted,
  dimmed,
}: {
  port: PortLayout
  brick: string
  /** Whether the zoom is too small to show the glyph, so that only the wire’s handle is rendered. */
  hideGlyph: boolean
  focusable: boolean
  highlighted: boolean
  dimmed: boolean
}) {
  const input = port.side === 'left' || port.side === 'top'
  const isUnwiredOptional = port.optional && !port.wired
  return (
    <Handle
      id={port.id}
      type={input ? 'target' : 'source'}
      position={SIDES[port.side]}
      role="button"
      tabIndex={focusable ? 0 : -1}
      aria-label={`${brick}, ${input ? 'input' : 'output'} ${port.title}, ${port.type}`}
      data-idle-port={port.isIdle}
      onKeyDown={pressPort}
      className={cx('brick-port', highlighted && 'brick-port-light', dimmed && 'opacity-30')}
      style={{ left: port.x, top: port.y }}
    >
      {!hideGlyph && (
        <TypeGlyph type={isUnwiredOptional ? asOptionalType(port.type) : port.type} size={14} className="pointer-events-none" />
      )}
    </Handle>
  )
})

/** Begins or ends a wire at a port. */
export function pressPort(event: KeyboardEvent<HTMLDivElement>): void {
  // With Ctrl or Command, the key is a shortcut, such as the one for a dry run.
  if ((event.key !== 'Enter' && event.key !== ' ') || event.ctrlKey || event.metaKey) return
  event.preventDefault()
  event.stopPropagation()
  event.currentTarget.click()
}

const asOptionalType = (type: string): string => (type.endsWith('?') ? type : `${type}?`)
