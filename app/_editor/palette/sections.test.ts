import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { bestMatch, commonSections, sectionsOf, sortByBestMatch } from './sections'

describe('the list of bricks', () => {
  it('shows every brick once, in the order in which a workflow uses them', () => {
    const sections = sectionsOf(bricks)
    expect(sections.map(({ id }) => id)).toEqual(['trigger', 'observe', 'transform', 'agree', 'flow', 'settle'])
    expect(sections.flatMap((section) => section.bricks.map(({ id }) => id)).sort()).toEqual(bricks.map(({ id }) => id).sort())
  })

  it('finds a brick by its name before others that only mention the word', () => {
    const sections = sectionsOf(bricks, 'median')
    expect(sections.flatMap((section) => section.bricks.map(({ id }) => id))).toContain('price-oracle')
    expect(bestMatch(sections, 'median')?.id).toBe('median')
    expect(bestMatch(sectionsOf(bricks, 'write'), 'write')?.kind).toBe('settle')
    expect(bestMatch(sectionsOf(bricks, 'zzz'), 'zzz')).toBeUndefined()
  })

  it('finds Safe calls for “send money”', () => {
    expect(bestMatch(sectionsOf(bricks, 'send money'), 'send money')?.id).toBe('safe-calls')
  })

  it('puts what the title says before what other words say, and those before the summary', () => {
    const found = (search: string) =>
      sectionsOf(bricks, search).flatMap((section) => section.bricks.map(({ title }) => title.toLowerCase()))
    expect(sectionsOf(bricks, 'read').find(({ id }) => id === 'observe')?.bricks[0]?.title).toMatch(/read/i)
    for (const search of ['price', 'feed', 'number', 'write'])
      for (const section of sectionsOf(bricks, search)) {
        const named = section.bricks.map(({ title }) => title.toLowerCase().includes(search))
        expect(named).toEqual([...named].sort((a, b) => Number(b) - Number(a)))
      }
    expect(found('no such brick at all')).toEqual([])
  })

  it.each([
    ['telegram', 'notify'],
    ['event', 'chain-event'],
    ['http in', 'webhook'],
    ['threshold', 'condition'],
    ['crosses', 'condition'],
    ['goes above', 'condition'],
    ['becomes true', 'condition'],
    ['schedule', 'interval'],
    ['balance', 'chain-threshold'],
    ['block', 'new-block'],
    ['webhook', 'notify'],
    ['erc20', 'evm-read'],
    ['erc20', 'contract-write'],
    ['loop', 'loop'],
    ['iterate', 'loop'],
    ['for each', 'for-each'],
    ['constant', 'constant'],
    ['celsius', 'units'],
    ['convert', 'units'],
    ['average', 'twap'],
  ])('finds for %s the brick %s', (search, id) => {
    expect(sectionsOf(bricks, search).flatMap((section) => section.bricks.map((brick) => brick.id))).toContain(id)
  })

  it.each([
    ['stale', 'max-age'],
    ['stale data', 'max-age'],
    ['eth_call', 'evm-read'],
    ['checkUpkeep', 'evm-read'],
    ['send telegram messages', 'notify'],
    ['on-chain write', 'contract-write'],
    ['call contract', 'contract-write'],
    ['transaction', 'contract-write'],
    ['IF', 'condition'],
    ['above', 'condition'],
    ['api', 'http-fetch'],
    ['url', 'http-fetch'],
    ['price', 'price-oracle'],
    ['alert', 'notify'],
    ['every hour', 'interval'],
    ['every 5 minutes', 'interval'],
    ['HTTP Request', 'http-fetch'],
    ['Switch', 'switch'],
    ['Set', 'constant'],
    ['Schedule Trigger', 'interval'],
    ['inject', 'interval'],
    ['function', 'script'],
  ])('ranks first for %s the brick %s', (search, id) => {
    expect(bestMatch(sectionsOf(bricks, search), search)?.id).toBe(id)
  })

  it('opens a search at its best match', () => {
    for (const search of ['telegram', 'celsius', 'loop', 'notify', 'write']) {
      const sections = sortByBestMatch(sectionsOf(bricks, search), search)
      expect(sections[0]?.bricks[0]).toBe(bestMatch(sections, search))
    }
    expect(sortByBestMatch(sectionsOf(bricks), '')).toEqual(sectionsOf(bricks))
  })

  it('opens with the bricks that fetch a value, test it and write it', () => {
    const listed = commonSections(sectionsOf(bricks)).flatMap((section) => section.bricks.map(({ id }) => id))
    expect(listed).toEqual(expect.arrayContaining(['http-fetch', 'price-oracle', 'condition', 'contract-write', 'notify']))
  })
})
