import { expect, it } from 'vitest'
import { brickBox, fitViewport, followBricks } from './fit-viewport'
import type { BrickNode } from './flow-elements'
import { isInView, keepInView, READABLE_ZOOM, WHOLE_GRAPH_ZOOM } from './keep-in-view'

const area = { x: 16, y: 16, width: 876, height: 740 }
const bricksAt = (xs: number[], triggerAt = 0) =>
  xs.map(
    (x, at) =>
      ({
        id: `brick-${at}`,
        position: { x, y: 0 },
        data: { brickLayout: { width: 200, height: 180, kind: at === triggerAt ? 'trigger' : 'transform' } },
      }) as BrickNode,
  )
const fitted = (nodes: BrickNode[], anchorId?: string) => fitViewport({ zoneOutlines: [], nodes, area, staysReadable: true, anchorId })
const visible = (nodes: BrickNode[], anchorId?: string) => nodes.map((node) => isInView(brickBox(node), fitted(nodes, anchorId), area))

it('leaves room on a phone for the card below a single brick', () => {
  const { x, zoom } = fitViewport({ zoneOutlines: [], nodes: bricksAt([0]), area: { ...area, width: 358 } })
  expect(x + 416 * zoom).toBeLessThanOrEqual(390)
})

it('opens a workflow whole while it stays readable, and a longer one from its start', () => {
  expect(fitted(bricksAt([0, 300, 600])).zoom).toBe(1)
  expect(visible(bricksAt([0, 320, 640, 960]))).toEqual([true, true, true, true])
  expect(fitted(bricksAt([0, 700, 1300])).zoom).toBeCloseTo(876 / 1500)
  expect(fitted(bricksAt([0, 700, 1400]))).toMatchObject({ zoom: READABLE_ZOOM, x: 16 })
})

it('opens at the trigger if that is far from the left edge', () => {
  expect(visible(bricksAt([0, 2000, 2300], 1))[1]).toBe(true)
})

it('shows a new brick at the end of a long workflow, with the bricks before it', () => {
  expect(visible(bricksAt([0, 700, 1400, 2100]), 'brick-3')).toEqual([false, false, true, true])
})

it('shows everything when asked to, however small', () => {
  const nodes = bricksAt([0, 4000])
  const view = fitViewport({ zoneOutlines: [], nodes, area })
  expect(nodes.every((node) => isInView(brickBox(node), view, area))).toBe(true)
})

const view = { x: 16, y: 16, zoom: 1 }
const boxAt = (y: number) => ({ x: 0, y, width: 200, height: 180 })
const belowBar = { ...area, y: 116, height: 640 }

it('moves bricks from under a panel by no more than it covers, and leaves the others alone', () => {
  expect(keepInView([boxAt(40)], undefined, view, belowBar)).toEqual({ x: 16, y: 76, zoom: 1 })
  expect(keepInView([boxAt(200)], undefined, view, belowBar)).toBeUndefined()
})

it('zooms out for a panel only while bricks stay readable, and then keeps the selected one in view', () => {
  const bricks = [boxAt(0), boxAt(540)]
  expect(keepInView(bricks, undefined, view, belowBar)?.zoom).toBeCloseTo(640 / 720)
  const small = { ...belowBar, height: 300 }
  const next = keepInView(bricks, boxAt(540), view, small) ?? view
  expect(next.zoom).toBe(WHOLE_GRAPH_ZOOM)
  expect(isInView(boxAt(540), next, small)).toBe(true)
})

it.each([
  ['stays if the new brick is visible', [0, 400], undefined],
  ['shows the whole workflow if that is readable', [0, 1100], [true, true]],
  ['pans to the new brick of a long workflow', [0, 3000], [false, true]],
])('after an edit, the view %s', (_, xs, expected) => {
  const nodes = bricksAt(xs)
  const next = followBricks({ zoneOutlines: [], nodes, area }, new Set(['brick-1']), view)
  expect(next && nodes.map((node) => isInView(brickBox(node), next, area))).toEqual(expected)
})
