import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { commonSections, type Section, sectionsOf } from './sections'
import { groupSimilarBricks, SIMILAR_BRICKS } from './similar-bricks'

const all = sectionsOf(bricks)
const idsOf = (sections: readonly Section[]) => sections.flatMap((section) => section.bricks.map(({ id }) => id))

it('opens on 16 common bricks, with some in every section', () => {
  expect(idsOf(commonSections(all))).toHaveLength(16)
  for (const section of commonSections(all)) expect(section.bricks, section.id).not.toEqual([])
})

it('lists every brick once, and names each brick of a group in its advice', () => {
  const sections = groupSimilarBricks(all, all)
  expect(idsOf(sections).sort()).toEqual(idsOf(all).sort())
  const groups = sections.filter(({ advice }) => advice)
  expect(idsOf(groups).sort()).toEqual(SIMILAR_BRICKS.flatMap(({ ids }) => ids).sort())
  for (const group of groups) for (const { title } of group.bricks) expect(group.advice).toContain(title)
})

it('shows the best match first, beside the bricks that it is confused with', () => {
  const sections = groupSimilarBricks(sectionsOf(bricks, 'dedupe'), all, 'dedupe')
  expect(idsOf(sections.slice(0, 1))).toEqual(['dedupe', 'once', 'perform-once'])
  expect(idsOf(sections.slice(1))).not.toContain('dedupe')
})

it('leaves a search alone if its best match is in no group, or if it finds nothing', () => {
  const found = sectionsOf(bricks, 'median')
  expect(groupSimilarBricks(found, all, 'median')).toEqual(found)
  expect(groupSimilarBricks([], all)).toEqual([])
})
