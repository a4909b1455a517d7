import { Fragment } from 'react'
import { BrickTile } from './brick-icon'
import { Ribbon } from './ribbon'

/** A dashed placeholder brick in an illustration. */
export interface GhostBrick {
  icon: string
  title: string
  text: string
}

const SAMPLE_STRANDS = Array.from({ length: 7 }, () => 'agreed' as const)

/**
 * An illustration for empty states: a row of dashed bricks. Several strands merge at the brick at `joinsAt`, and one line continues from
 * there.
 */
export function GhostBricks({ bricks, joinsAt = 1 }: { bricks: readonly GhostBrick[]; joinsAt?: number }) {
  return (
    <div className="flex flex-wrap items-stretch justify-center gap-y-3 py-4 max-md:gap-2 max-md:py-0">
      {bricks.map((brick, index) => (
        <Fragment key={brick.title}>
          {index > 0 && (
            <span className="self-center text-ink-off max-md:hidden">
              {index === joinsAt ? (
                <Ribbon strands={SAMPLE_STRANDS} width={56} height={22} />
              ) : (
                <span className="block w-8 border-current border-t border-dashed" />
              )}
            </span>
          )}
          <span className="flex min-w-brick items-center gap-2.5 rounded-3 border border-line-field border-dashed bg-panel px-2.5 py-2 text-left max-md:w-[calc(50%-var(--space-2))] max-md:min-w-0 max-md:py-1">
            <BrickTile name={brick.icon} dashed />
            <span className="min-w-0">
              <span className="block font-strong text-ink-2 text-xs">{brick.title}</span>
              <span className="block text-2xs text-ink-3">{brick.text}</span>
            </span>
          </span>
        </Fragment>
      ))}
    </div>
  )
}
