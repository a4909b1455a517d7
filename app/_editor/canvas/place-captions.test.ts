import { expect, test } from 'vitest'
import type { Box } from '@/app/_graph/geometry'
import { zoneOutlinesOf } from '@/app/_graph/zones'
import { placeCaptions } from './place-captions'

const brickAt = (x: number, y = 0): Box => ({ x, y, width: 200, height: 100 })
const downAt = (x: number) => [
  { x, y: 100 },
  { x, y: 300 },
]
const agreed = { zone: 'agreed', box: brickAt(0) } as const

const USUAL = { x: -12, y: 112 }
const ABOVE = { x: -12, y: -50 }

test.each([
  ['stays without a wire', [], [], USUAL],
  ['stays if a wire passes beside it', [downAt(260)], [], USUAL],
  ['moves past a wire', [downAt(100)], [], { x: 106, y: 112 }],
  ['moves past two wires', [downAt(140), downAt(60)], [], { x: 146, y: 112 }],
  ['moves above its zone if it would leave it', [downAt(190)], [], ABOVE],
  ['moves above its zone if it would cover a brick', [downAt(100)], [brickAt(280, 60)], ABOVE],
  ['stays if no place is free', [downAt(190)], [brickAt(0, -130)], USUAL],
])('a caption %s', (_, routes, obstacles, caption) => {
  expect(placeCaptions(zoneOutlinesOf([agreed]), routes, obstacles)).toMatchObject([{ caption }])
})

test('a caption does not move onto another', () => {
  const zones = zoneOutlinesOf([agreed, { zone: 'chain', box: brickAt(280) }])
  expect(placeCaptions(zones, [downAt(100)], []).map(({ caption }) => caption)).toEqual([ABOVE, { x: 268, y: 112 }])
})
