import { expect, test } from 'vitest'
import { bricks } from '../../../bricks'
import { catalogueOf } from '../../workflow/compile/catalogue'
import { emptyGraph } from '../../workflow/graph/graph'
import { givenNamesInDrawing, nameBricks, withBrickNames, withBrickTitles } from './brick-titles'

const catalogue = catalogueOf(bricks)
const steps = [
  { id: 'get', brick: 'http-fetch', version: 1, name: 'Weather $& co.' },
  { id: 'select', brick: 'json-select', version: 1 },
  { id: 'tell', brick: 'notify', version: 1, name: 'Farmer' },
]
const nodes = steps.map((step) => ({ ...step, config: {}, position: { x: 0, y: 0 } }))
const names = givenNamesInDrawing(JSON.stringify({ ...emptyGraph(), nodes }), catalogue)

test('a reason names a brick by its name, or else by its title', () => {
  const reason = 'get: It answered 500. select: It found “tell”.'
  expect(withBrickTitles(reason, steps, catalogue, names)).toBe(
    '“Weather $& co.” failed: It answered 500. JSON select failed: It found “tell”.',
  )
  expect(withBrickNames(reason, nameBricks(steps, catalogue), names)).toBe('Weather $& co.: It answered 500. JSON select: It found “tell”.')
})

test('a message that fails or is retried has its name', () => {
  expect(withBrickNames('“tell” failed: No. Retrying “tell”: Later.', new Map(), names)).toBe(
    '“Farmer” failed: No. Retrying “Farmer”: Later.',
  )
})

test.each([undefined, '{"format":"phat.graph/99"}', '{"nodes":['])('a version whose stored graph is %s has no names', (text) => {
  expect(givenNamesInDrawing(text, catalogue).size).toBe(0)
})
