'use client'
import { ViewportPortal } from '@xyflow/react'
import { ZoneCaption } from '@/app/_graph/marks/zone-mark'
import { outlinePath } from '@/app/_graph/zones'
import { findBrick, quorumOf } from '@/engine/core'
import { useEditor } from '../state/context'
import { cardTexts } from '../texts/cards'
import { useZoneOutlines } from './elements-context'

const RADIUS = 12
const ZONE_TOKENS = { worker: 'head', agreed: 'agreed', chain: 'chain' } as const

/** Renders the zones behind the bricks. The caption below each one says who has seen the values in it. */
export function ZonesLayer() {
  const zoneOutlines = useZoneOutlines()
  const n = useEditor((state) => state.dry.n)
  // The selector returns a string, so that moving bricks does not re-render the layer.
  const kinds = useEditor(({ history, catalogue }) =>
    [
      ...new Set(history.present.nodes.map(({ brick, version, disabled }) => !disabled && findBrick(catalogue, brick, version)?.kind)),
    ].join(),
  )
  const { q } = quorumOf(n)
  return (
    <ViewportPortal>
      <div className="zones" aria-hidden="true">
        <svg className="absolute overflow-visible" width={1} height={1} role="presentation">
          {zoneOutlines.map(({ zone, outlines, box }) => {
            const colours = { fill: `var(--zone-${ZONE_TOKENS[zone]})`, stroke: `var(--zone-${ZONE_TOKENS[zone]}-line)` }
            // Most zones of a large graph are one vast rectangle, which is far cheaper to paint than a path around it.
            const isRectangle = outlines.length === 1 && outlines[0]?.length === 4
            return isRectangle ? (
              <rect key={zone} {...box} rx={RADIUS} {...colours} />
            ) : (
              <path key={zone} d={outlines.map((outline) => outlinePath(outline, RADIUS)).join('')} {...colours} />
            )
          })}
        </svg>
      </div>
      <div className="zone-captions" aria-hidden="true">
        {zoneOutlines.map(({ zone, caption }) => (
          <span
            key={zone}
            className="absolute flex whitespace-nowrap rounded-1 bg-canvas px-1"
            style={{ left: caption.x + 8, top: caption.y + 10 }}
          >
            <ZoneCaption
              zone={zone}
              kinds={kinds.split(',')}
              note={zone === 'chain' ? cardTexts.zoneNotes.chain() : cardTexts.zoneNotes[zone](zone === 'agreed' ? q : n)}
            />
          </span>
        ))}
      </div>
    </ViewportPortal>
  )
}
