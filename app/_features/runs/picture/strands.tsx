import { cx } from '@/app/_ui/cx'

/** What a strand carries: a value, a value that counts, one that was left out, or nothing. */
export type Strand = 'plain' | 'counted' | 'agreed' | 'cut' | 'idle'

const STROKES: Record<Strand, string> = {
  plain: 'stroke-line-field',
  counted: 'stroke-ok-fill',
  agreed: 'stroke-accent',
  cut: 'stroke-bad-fill',
  idle: 'stroke-line-strong',
}

interface StrandsProps {
  /** One for each row of the box, whose rows are equally high. A row without a strand, such as a heading, is undefined. */
  rows: readonly (Strand | undefined)[]
  side: 'left' | 'right'
  /** The width, which is that of the margin on this side. */
  className: string
}

/** The strands that join the rows of a box into one line beside it. A strand that was cut ends at a cross. Stacked steps have none. */
export function Strands({ rows, side, className }: StrandsProps) {
  const strands = rows.flatMap((strand, row) => (strand ? { strand, y: ((row + 0.5) / rows.length) * 100 } : []))
  const position = side === 'left' ? '-scale-x-100 right-full' : 'left-full'
  return (
    <svg aria-hidden="true" fill="none" className={cx('absolute top-0 h-full overflow-visible max-xl:hidden', position, className)}>
      <svg aria-hidden="true" viewBox="0 0 100 100" preserveAspectRatio="none" className="overflow-visible">
        {strands.map(({ strand, y }) => (
          <path
            key={y}
            d={strand === 'cut' ? `M0 ${y}H22` : `M0 ${y}C60 ${y} 40 50 100 50`}
            vectorEffect="non-scaling-stroke"
            strokeWidth={strand === 'agreed' ? 2 : 1.25}
            strokeDasharray={strand === 'idle' ? '3 4' : undefined}
            className={STROKES[strand]}
          />
        ))}
      </svg>
      {strands.map(
        ({ strand, y }) =>
          strand === 'cut' && (
            <svg key={y} aria-hidden="true" x="22%" y={`${y}%`} className="overflow-visible">
              <path d="M-3.5-3.5l7 7m0-7l-7 7" strokeWidth={1.75} strokeLinecap="round" className={STROKES.cut} />
            </svg>
          ),
      )}
    </svg>
  )
}
