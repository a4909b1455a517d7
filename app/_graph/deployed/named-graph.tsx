'use client'
import { MoveHorizontal } from 'lucide-react'
import { useEffect, useMemo, useRef, useState } from 'react'
import type { GraphDescription } from '@/app/_schemas'
import { cx } from '@/app/_ui/cx'
import { lazyComponent } from '@/app/_ui/lazy-component'
import type { Graph } from '@/engine/core'
import { PreviewBackground } from '../previews/graph-preview'
import { layoutPreview, PREVIEW_BRICK } from '../previews/preview-layout'
import { deployedGraphTexts as texts } from './texts'

// The settings need the code that expands custom bricks, which the picture does not.
const BrickSettings = lazyComponent(() => import('./brick-settings').then((module) => module.BrickSettings))

/** The range of the scale relative to a preview. The minimum keeps names readable; a graph that does not fit then scrolls. */
const SCALE_RANGE = { least: 2.9, most: 3.6 }

/** A read-only graph with its bricks by name. Selecting a brick shows its settings. */
export function NamedGraph({ graph, description, label }: { graph: Graph; description: GraphDescription; label: string }) {
  const { outline, titles } = description
  const [selectedId, setSelectedId] = useState<string>()
  const { width, height, hulls, wires, bricks } = useMemo(() => layoutPreview(outline, { crowd: Number.POSITIVE_INFINITY }), [outline])
  const { frame, isCutOff } = useCutOff(width)
  const disabled = new Set(graph.nodes.flatMap((node) => (node.disabled ? node.id : [])))
  const toPercentX = (x: number) => `${(100 * x) / width}%`
  const toPercentY = (y: number) => `${(100 * y) / height}%`
  return (
    <>
      {isCutOff && (
        <p className="flex items-center gap-1.5 px-4 pb-2 text-ink-3 text-xs">
          <MoveHorizontal size={14} aria-hidden="true" className="shrink-0" />
          {texts.scroll}
        </p>
      )}
      <section ref={frame} aria-label={label} className="max-h-130 overflow-auto px-4 pb-3">
        <div className="relative mx-auto" style={{ minWidth: width * SCALE_RANGE.least, maxWidth: width * SCALE_RANGE.most }}>
          <svg aria-hidden="true" viewBox={`0 0 ${width} ${height}`} className="block w-full [&_path]:[vector-effect:non-scaling-stroke]">
            <PreviewBackground hulls={hulls} wires={wires} />
          </svg>
          {bricks.map(({ id, x, y }) => (
            <button
              key={id}
              type="button"
              aria-pressed={id === selectedId}
              title={titles[id] ?? id}
              onClick={() => setSelectedId(id === selectedId ? undefined : id)}
              style={{
                left: toPercentX(x),
                top: toPercentY(y),
                width: toPercentX(PREVIEW_BRICK.width),
                height: toPercentY(PREVIEW_BRICK.height),
              }}
              className={cx(
                'absolute rounded-3 border border-line-strong bg-raised px-2 text-left transition-colors duration-hover hover:border-line-field aria-pressed:border-accent aria-pressed:shadow-selected',
                disabled.has(id) && 'border-dashed text-ink-3',
              )}
            >
              <span className="line-clamp-2 font-medium text-xs leading-tight">{titles[id] ?? id}</span>
              <span className="figures block truncate text-2xs text-ink-3">{disabled.has(id) ? texts.disabled : id}</span>
            </button>
          ))}
        </div>
      </section>
      {selectedId !== undefined && <BrickSettings graph={graph} description={description} id={selectedId} />}
    </>
  )
}

/** Whether a graph of this width is wider than its frame. Phones show no scrollbar that would tell. */
function useCutOff(graphWidth: number) {
  const frame = useRef<HTMLElement>(null)
  const [frameWidth, setFrameWidth] = useState(Number.POSITIVE_INFINITY)
  useEffect(() => {
    if (!frame.current) return
    const observer = new ResizeObserver(([entry]) => entry && setFrameWidth(entry.contentRect.width))
    observer.observe(frame.current)
    return () => observer.disconnect()
  }, [])
  return { frame, isCutOff: graphWidth * SCALE_RANGE.least > frameWidth }
}
