import { type BrickLayout, type PortLayout, SIZE } from '@/app/_graph/brick-layout'
import { cx } from '@/app/_ui/cx'

/** The labels of a brick’s ports, each beside its glyph. */
export function PortLabels({ brickLayout }: { brickLayout: BrickLayout }) {
  return brickLayout.ports.map((port) => {
    const { className, style } = placeLabel(port, brickLayout)
    return (
      <span
        key={`${port.side}${port.id}`}
        data-idle-port={port.isIdle}
        className={cx(
          'pointer-events-none absolute truncate text-2xs leading-4',
          port.optional && !port.wired ? 'text-ink-3' : 'text-ink-2',
          className,
        )}
        style={style}
      >
        {port.title}
      </span>
    )
  })
}

function placeLabel({ side, x, y, isIdle }: PortLayout, { width, ran, ports }: BrickLayout) {
  const top = y - 8
  if (side === 'top') return { className: 'max-w-20 rounded-1 bg-raised px-1', style: { left: x + 8, top } }
  if (side === 'bottom') {
    const maxWidth = width / ports.filter((port) => port.side === 'bottom').length - 8
    return { className: '-translate-x-1/2', style: { left: x, top: y - 25 - (ran ? SIZE.footer : 0), maxWidth } }
  }
  // The card has no row for an idle input, so its label is outside.
  if (isIdle) return { className: 'right-full mr-2.5 max-w-24 rounded-1 bg-raised px-1', style: { top } }
  const sharesRow = ports.some((port) => port.y === y && port.side !== side && !port.isIdle)
  return { className: side === 'left' ? 'left-3' : 'right-3', style: { top, maxWidth: sharesRow ? width / 2 - 14 : width - 24 } }
}
