import { describe, expect, it } from 'vitest'
import { bricks } from '@/bricks'
import { asksOnlyFirst, formFields, isFieldRelevant, isWide } from './schema-fields'

describe('a form made from a brick’s schema', () => {
  it('has a titled field for every setting of every brick', () => {
    for (const brick of bricks) {
      const fields = formFields(brick)
      const first = ['http-fetch', 'graphql'].includes(brick.id) ? ['url'] : []
      expect(fields.map(({ name }) => name)).toEqual([...new Set([...first, ...Object.keys(brick.config.shape)])])
      for (const { name, schema } of fields) expect(`${brick.id}.${name}: ${schema.title}`).not.toContain('undefined')
    }
  })

  it('lets the guide fold settings only where the first one is all that needs an answer', () => {
    const folded = bricks.filter((brick) => asksOnlyFirst(formFields(brick))).map(({ id }) => id)
    expect(folded).toContain('price-oracle')
    for (const id of ['chain-event', 'contract-write', 'notify', 'deviation']) expect(folded).not.toContain(id)
  })

  it('takes choices, units and defaults from the schema', () => {
    const oracle = bricks.find(({ id }) => id === 'price-oracle')
    const fields = new Map(oracle ? formFields(oracle).map((field) => [field.name, field]) : [])
    expect(fields.get('sources')?.schema.items?.enum).toContain('kraken')
    expect(fields.get('timeoutMs')?.schema).toMatchObject({ unit: 'ms', default: 2500, type: 'integer' })
    expect(fields.get('custom')?.schema.items?.properties).toHaveProperty('url')
    expect(fields.get('retries')?.schema.advanced).toBe(true)
  })

  it('gives long fields a row of their own and puts short ones side by side', () => {
    const fetch = bricks.find(({ id }) => id === 'http-fetch')
    const wide = fetch
      ? formFields(fetch)
          .filter(isWide)
          .map(({ name }) => name)
      : []
    expect(wide).toContain('url')
    expect(wide).not.toContain('timeoutMs')
  })

  it.each([
    ['notify', { channel: 'telegram' }, ['channel', 'message', 'token', 'chat', 'timeoutMs']],
    ['notify', {}, ['channel', 'message', 'url', 'auth', 'clientCertificate', 'clientKey', 'timeoutMs']],
    ['convert', { to: 'price' }, ['to', 'pair', 'decimals', 'rounding']],
    ['evm-read', { mode: 'balance' }, ['chain', 'mode', 'account', 'decimals', 'unit']],
    ['storage-read', { from: 'ipfs' }, ['from', 'cid', 'gateway', 'expect', 'sha256', 'timeoutMs']],
  ])('of %s with %j shows what that needs', (id, config, names) => {
    const brick = bricks.find((one) => one.id === id)
    const shown = brick ? formFields(brick).filter(({ name }) => isFieldRelevant(brick, config, name)) : []
    expect(shown.slice(0, names.length).map(({ name }) => name)).toEqual(names)
  })
})
