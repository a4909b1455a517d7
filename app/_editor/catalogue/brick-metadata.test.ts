import { expect, test } from 'vitest'
import { bricks } from '@/bricks'
import { bricksBetween } from '../edit/splice'
import { portsOf } from '../palette/ports-of'
import { sectionsOf } from '../palette/sections'
import { brickMetadataOf, isPlaceholderBrick, placeholderBrick } from './brick-metadata'

const stood = bricks.map((brick) => placeholderBrick(JSON.parse(JSON.stringify(brickMetadataOf(brick)))))

test('stand-ins are listed as the bricks themselves are', () => {
  const listed = (sections: ReturnType<typeof sectionsOf>) => sections.map(({ id, bricks: list }) => [id, list.map(({ title }) => title)])
  expect(listed(sectionsOf(stood, 'price'))).toEqual(listed(sectionsOf(bricks, 'price')))
  expect(stood.map(portsOf)).toEqual(bricks.map(portsOf))
  expect(stood.every(isPlaceholderBrick)).toBe(true)
  expect(bricks.some(isPlaceholderBrick)).toBe(false)
})

test('a stand-in fits into no wire that its brick would not fit into', () => {
  const wire = { from: { node: 'a', port: 'value' }, to: { node: 'b', port: 'value' } }
  const views = {
    a: { agreed: false, inputs: {}, outputs: { value: 'decimal' } },
    b: { agreed: false, inputs: { value: { title: 'Value', accepts: ['decimal'], optional: false } }, outputs: {} },
  }
  const real = new Set(bricksBetween(bricks, wire, views).map(({ brick }) => brick.id))
  expect(bricksBetween(stood, wire, views).filter(({ brick }) => !real.has(brick.id))).toEqual([])
})
