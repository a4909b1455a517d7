import { describe, expect, it } from 'vitest'
import { assetHubEntry } from '@/bricks/kit/substrate/asset-hub.fixture'
import type { GraphNode } from '@/engine/core'
import { asJson } from '../inspector/widgets/substrate/entry-settings'
import { startGuide } from './guide.fixture'

const CONTRACT = `0x${'1'.repeat(40)}`

describe('the guide builds', () => {
  it('a keeper that passes the agreed performData to the contract that it checked', () => {
    const guide = startGuide()
    guide.answer('At an interval', 'A keeper check')
    guide.set('evm-read', { contract: CONTRACT })
    expect(guide.offers()).toEqual(['Identical values'])
    guide.answer('Identical values')
    expect(guide.offers()).toEqual(['It is due', 'It is false', 'It is new', 'Always'])
    guide.answer('It is due')
    expect(guide.offers()).toEqual(['Perform the upkeep', 'My own contract', 'A message'])
    guide.answer('Perform the upkeep')
    expect(guide.wires()).toEqual([
      'evm-read.performData → identical-3.value',
      'evm-read.time → identical-2.value',
      'evm-read.upkeepNeeded → identical.value',
      'identical-2.value → perform-once.time',
      'identical-3.value → contract-write.performData',
      'identical.value → perform-once.due',
      'interval.run → evm-read.run',
      'perform-once.pass → contract-write.run',
    ])
    expect(guide.config('evm-read')).toMatchObject({ finality: 'latest' })
    expect(guide.targets()).toEqual({ 'contract-write': [{ chain: 'eip155:31337', contract: CONTRACT }] })
    expect(guide.errors()).toEqual([])
  })

  it('a keeper whose Condition came from the palette: it tests “is true”, and the agreement goes before it', () => {
    const guide = startGuide()
    guide.answer('At an interval', 'A contract’s value')
    guide.set('evm-read', { contract: CONTRACT, function: 'isDue() returns (bool)' })
    guide.addFromPalette('condition', 'evm-read')
    expect(guide.config('condition')).toEqual({ operator: 'is_true', right: null })
    guide.answer('Identical values', 'My own contract')
    expect(guide.wires()).toEqual(expect.arrayContaining(['identical.value → condition.left', 'condition.true → contract-write.run']))
    expect(guide.errors()).toEqual([])
  })

  it('a large-transfer alert that names sender, receiver, amount and transaction', () => {
    const guide = startGuide()
    guide.answer('A contract emits an event')
    guide.set('chain-event', { contract: CONTRACT, decimals: 6 })
    guide.answer('Nothing more', 'It is above a threshold', 'A message')
    expect(guide.wires()).toEqual([
      'chain-event.from → notify.from',
      'chain-event.to → notify.to',
      'chain-event.transaction → notify.transaction',
      'chain-event.value → condition.left',
      'chain-event.value → notify.value',
      'condition.true → notify.run',
    ])
    expect(guide.errors()).toMatchObject([{ code: 'setting_missing', path: 'url' }])
    guide.set('notify', { url: 'https://own.test/hook' })
    expect(guide.errors()).toEqual([])
  })

  it('an EVM feed of an Asset Hub balance, and says what to fill in', () => {
    const guide = startGuide()
    guide.answer('At an interval', 'A Polkadot balance')
    expect(guide.hint()).toMatch(/address under Key/)
    guide.set('substrate-read', { arguments: { key: '15oF4uVJwmo4TdGW7VfQxNLavjCXviqxT9S1MgbjMNHr6Sp5' } })
    expect(guide.hint()).toMatch(/choose the chain’s token/)
    guide.set('substrate-read', { amounts: { data_free: { decimals: 10, unit: 'DOT' } } })
    expect(guide.hint()).toBeUndefined()
    guide.answer('Their median', 'Always', 'A price feed')
    expect(guide.wires()).toEqual([
      'interval.run → substrate-read.run',
      'median.value → feed-write.value',
      'substrate-read.data_free → median.value',
    ])
    expect(guide.errors()).toEqual([])
  })

  it('an alert about a Substrate event that names its fields and its block', () => {
    const guide = startGuide()
    guide.answer('A Polkadot chain emits an event')
    const entry = asJson(assetHubEntry('event', 'Balances', 'Transfer'))
    guide.set('substrate-event', { entry, amounts: { amount: { decimals: 10, unit: 'DOT' } } })
    guide.answer('Nothing more', 'It is above a threshold', 'A message')
    expect(guide.config('notify')?.message).toBe('Event: from {{from}}, to {{to}}, amount {{amount}}, block {{block}}')
    guide.set('notify', { url: 'https://own.test/hook' })
    expect(guide.errors()).toEqual([])
  })

  it('a keeper for the sample contracts', () => {
    const guide = startGuide()
    guide.answer('At an interval', 'A contract’s value')
    guide.set('evm-read', { contract: CONTRACT, decimals: 18 })
    guide.answer('Identical values', 'It is above a threshold', 'My own contract')
    guide.set('contract-write', { decimalsOf: { price: 18 } })
    expect(guide.wires()).toEqual(expect.arrayContaining(['condition.true → contract-write.run', 'identical.value → contract-write.price']))
    expect(guide.errors()).toEqual([])
    expect(guide.hint()).toMatch(/address of the contract to call when you deploy/)
  })
})

describe('the guide’s hint', () => {
  it.each<[string[], string, GraphNode['config'], RegExp]>([
    [['A contract emits an event'], 'chain-event', { contract: CONTRACT }, /trigger’s settings/],
    [['At an interval', 'A contract’s value'], 'evm-read', { contract: CONTRACT }, /enter the contract/],
    [['At an interval', 'A price', 'Their median', 'Always', 'A message'], 'notify', { url: 'https://own.test/hook' }, /your own receiver/],
    [['At an interval', 'A price', 'Their median', 'Always', 'A message'], 'notify', { channel: 'telegram' }, /your own receiver/],
  ])('after %j goes once %s has %j', (answers, id, config, hint) => {
    const guide = startGuide()
    guide.answer(...answers)
    expect(guide.hint()).toMatch(hint)
    guide.set(id, config)
    expect(guide.hint()).toBeUndefined()
  })

  it('says that a keeper check needs a contract with checkUpkeep', () => {
    const guide = startGuide()
    guide.answer('At an interval', 'A keeper check')
    expect(guide.hint()).toMatch(/^First enter the contract.*Sample upkeep/)
    guide.set('evm-read', { contract: CONTRACT })
    expect(guide.hint()).toMatch(/^A keeper check needs a contract/)
  })
})
