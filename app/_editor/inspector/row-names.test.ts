import { expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { catalogueOf, compile, emptyGraph, type GraphNode, newestBrick } from '@/engine/core'
import { rowNames } from './row-names'

const catalogue = catalogueOf(bricks)

function namesOf(id: string, config: GraphNode['config'], map: string) {
  const brick = newestBrick(catalogue, id)
  return brick && rowNames(brick, config, map)?.map(({ value }) => value)
}

it('offers an event’s fields by the names that its filter takes', () => {
  const event = 'Sold(uint256 indexed _id, uint256 time, uint8, (uint256 price) order, uint256[] all)'
  const names = namesOf('chain-event', { event }, 'where') ?? []
  expect(names).toEqual(['id', 'time_', 'arg2', 'order.price'])
  const config = { event, contract: `0x${'1'.repeat(40)}`, where: Object.fromEntries(names.map((name) => [name, '1'])) }
  const nodes = [{ id: 'sold', brick: 'chain-event', version: 1, config, position: { x: 0, y: 0 } }]
  expect(compile({ ...emptyGraph(), nodes }, catalogue).diagnostics.filter(({ severity }) => severity === 'error')).toEqual([])
})

it('offers numbers for decimals, parameters for arguments, and nothing of half a signature', () => {
  expect(namesOf('chain-event', { event: 'Paid(address to, uint256 value)' }, 'decimalsOf')).toEqual(['value'])
  expect(namesOf('chain-threshold', { function: 'balanceOf(address owner) returns (uint256)' }, 'args')).toEqual(['owner'])
  expect(namesOf('chain-event', { event: 'Sold(uin' }, 'where')).toEqual([])
})
