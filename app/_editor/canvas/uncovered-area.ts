import type { Box } from '@/app/_graph/geometry'

const MARGIN = 16
/** Panels that cover more of the canvas than this may hide bricks, because no readable view would be left. */
const MAX_COVERED_SHARE = 0.6

/** The bars and cards that float over the top of the canvas, and those at its bottom, such as the zoom bar and the minimap. */
const TOP_PANELS = '[data-guide], [data-covers-canvas]'
const BOTTOM_PANELS = '.react-flow__panel.bottom'

/** Returns the part of a canvas element in which a brick is fully visible, in screen px from the element’s corner. */
export function uncoveredAreaOf(canvas: HTMLElement): Box {
  const frame = canvas.getBoundingClientRect()
  const boxesOf = (selector: string) =>
    [...(canvas.parentElement ?? canvas).querySelectorAll(selector)]
      .map((panel) => panel.getBoundingClientRect())
      .filter(({ height }) => height > 0)
  const coveredAtTop = Math.max(0, ...boxesOf(TOP_PANELS).map(({ bottom }) => bottom - frame.top))
  const top = Math.min(coveredAtTop, frame.height * MAX_COVERED_SHARE)
  const bottom = Math.max(0, ...boxesOf(BOTTOM_PANELS).map((panel) => frame.bottom - panel.top))
  return { x: MARGIN, y: top + MARGIN, width: frame.width - 2 * MARGIN, height: frame.height - top - bottom - 2 * MARGIN }
}
