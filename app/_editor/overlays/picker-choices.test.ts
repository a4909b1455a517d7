import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { rankedBy } from '@/bricks/kit/rank-bricks'
import { emptyGraph, type Graph } from '@/engine/core'
import { rankWithPresets } from '../catalogue/presets'
import { addNode, connect } from '../edit/nodes'
import { sectionsOf } from '../palette/sections'
import { createEditorStore } from '../state/store'
import { type PickerOverlay, pickerChoices } from './picker-choices'

const origin = { x: 0, y: 0 }
const builtIn = sectionsOf(bricks).flatMap((section) => section.bricks)

function withBrick(graph: Graph, id: string, config = {}) {
  const brick = builtIn.find((one) => one.id === id)
  if (!brick) throw new Error(`There is no brick ${id}.`)
  return addNode(graph, brick, origin, config)
}

/** Returns the choices in the order of the picker’s list. */
function listed(graph: Graph, place: Partial<PickerOverlay>, search = '') {
  const { compiled, catalogue } = createEditorStore(bricks, graph).getState()
  const overlay = { kind: 'picker', at: origin, screen: origin, ...place } as const
  const choices = pickerChoices(overlay, { graph, views: compiled.views, catalogue }, { builtIn, custom: [] }, search)
  return rankedBy(choices, ({ brick }) => rankWithPresets(brick, search))
}

const firstIds = (count: number, graph: Graph, place: Partial<PickerOverlay>) =>
  listed(graph, place)
    .slice(0, count)
    .map(({ brick }) => brick.id)

const price = withBrick(emptyGraph(), 'price-oracle', { pair: 'ETH/USD' })
const fetch = withBrick(emptyGraph(), 'http-fetch', { url: 'https://market.demo.invalid/weather' })

describe('the suggestions', () => {
  it('start with a condition, the writes and a message after a price', () => {
    const usual = ['condition', 'feed-write', 'contract-write', 'notify']
    expect(firstIds(4, price.graph, { after: price.id })).toEqual(usual)
    expect(firstIds(2, price.graph, { from: { node: price.id, port: 'price', direction: 'from' } })).toEqual(usual.slice(0, 2))
  })

  it('start with JSON select after HTTP fetch', () => {
    expect(firstIds(1, fetch.graph, { after: fetch.id })).toEqual(['json-select'])
  })

  it('start with the sources after a schedule', () => {
    const interval = withBrick(emptyGraph(), 'interval')
    expect(firstIds(2, interval.graph, { after: interval.id })).toEqual(['http-fetch', 'price-oracle'])
  })

  it('start with the checks on the wire from a price to its feed', () => {
    const write = withBrick(price.graph, 'feed-write')
    const splice = { node: write.id, port: 'value' }
    const { graph } = connect(write.graph, { node: price.id, port: 'price' }, splice)
    expect(firstIds(2, graph, { splice })).toEqual(['condition', 'deviation'])
  })
})

it('a search finds a brick by its title although it does not fit, and adds it without a wire', () => {
  expect(listed(fetch.graph, { after: fetch.id }).map(({ brick }) => brick.id)).not.toContain('median')
  const [first] = listed(fetch.graph, { after: fetch.id }, 'median')
  expect([first?.brick.id, first?.isMisfit]).toEqual(['median', true])
  expect(first?.apply(fetch.graph).graph).toMatchObject({ nodes: [{ brick: 'http-fetch' }, { brick: 'median' }], wires: [] })
})
