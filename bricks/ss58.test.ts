import { describe, expect, it } from 'vitest'
import condition from './condition'
import constant from './constant'
import csv from './csv'
import decode from './decode'
import jsonSelect from './json-select'
import { type Brick, mismatchOf, parseType, type Value } from './kit'
import { runBrick } from './kit/run-brick.fixture'
import { readResult } from './kit/script/result'
import list from './list'
import lookup from './lookup'
import switchBrick from './switch'
import textTemplate from './text-template'
import { readPayload } from './webhook/payload'
import xml from './xml'

const ALICE = '0xd43593c715fdd31c61141abd04a99fd6822c8558854ccde39a5684e7a56da27d'
const POLKADOT = '15oF4uVJwmo4TdGW7VfQxNLavjCXviqxT9S1MgbjMNHr6Sp5'
const KUSAMA = 'HNZata7iMYWmk5RvZRTiAsSDhV8366zq2YGb3tLH5Upf74F'
const GENERIC = '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY'
const MISTYPED = POLKADOT.replace('uVJ', 'uWJ')
const ACCOUNT = 'address(substrate)'

const outputsOf = async (brick: Brick, config: Record<string, unknown>, inputs: Record<string, Value> = {}) =>
  (await runBrick(brick, { config, inputs })).outputs
const valueFrom = async (...args: Parameters<typeof outputsOf>) => (await outputsOf(...args)).value

describe.each<[string, (text: string) => unknown, unknown?]>([
  ['Constant', (value) => valueFrom(constant, { type: ACCOUNT, value })],
  [
    'a list in Constant',
    (text) => valueFrom(constant, { type: `list<record{to:${ACCOUNT}}>`, value: `[{"to":"${text}"}]` }),
    [{ to: ALICE }],
  ],
  ['Webhook', (who) => readPayload({ payload: 'fields', fields: { who: ACCOUNT } }, { who }).who],
  ['JSON select', (who) => valueFrom(jsonSelect, { path: '$.who', as: 'account' }, { json: { who } })],
  ['CSV', (who) => valueFrom(csv, { column: 'who', as: 'account' }, { value: `who,amount\n${who},1\n` })],
  ['XML', (who) => valueFrom(xml, { path: '/a/who', as: 'account' }, { value: `<a><who>${who}</who></a>` })],
  ['Decode', (value) => valueFrom(decode, { format: 'ss58' }, { value })],
  ['a script’s result', (text) => readResult([text], { config: { output: `list<${ACCOUNT}>`, ss58: true }, nowMs: 0 }), [ALICE]],
])('%s', (_, read, expected = ALICE) => {
  it('reads three prefixes and hex as one value', async () => {
    for (const text of [POLKADOT, KUSAMA, GENERIC, ALICE]) expect(await read(text)).toEqual(expected)
  })
  it('refuses one wrong letter', () => expect((async () => read(MISTYPED))()).rejects.toMatchObject({ code: expect.any(String) }))
})

it('fails a script that returns SS58, unless the setting is on', () => {
  expect(() => readResult(GENERIC, { config: { output: ACCOUNT }, nowMs: 0 })).toThrow(
    expect.objectContaining({
      message: `The script returned "${GENERIC}", which is not of type address(substrate): expected a 32-byte account.`,
      fixes: [{ title: 'Accept SS58 addresses', settings: { ss58: true } }],
    }),
  )
})

describe.each<[Brick, string, (literal: string) => Record<string, unknown>, Record<string, Value>]>([
  [condition, 'left', (right) => ({ operator: 'eq', right }), { true: true }],
  [switchBrick, 'value', (when) => ({ cases: [{ name: 'hit', when }] }), { hit: true }],
  [lookup, 'value', (key) => ({ table: { [key]: 'Alice' }, missing: 'default' }), { value: 'Alice', found: true }],
])('$0.title', (brick, port, configOf, matched) => {
  const check = (config: object) => brick.check?.({ config: brick.config.parse(config), inputs: { [port]: parseType(ACCOUNT) } })
  it('matches an account under any prefix once the setting is on', async () => {
    for (const literal of [POLKADOT, KUSAMA, ALICE])
      for (const value of [ALICE, GENERIC])
        expect(await outputsOf(brick, { ...configOf(literal), ss58: true }, { [port]: value })).toEqual(matched)
    expect(check({ ...configOf(POLKADOT), ss58: true })).toEqual([])
  })
  it('reads SS58 beside an account without the setting', async () => {
    const given = { config: configOf(POLKADOT), inputs: { [port]: ALICE }, types: { [port]: ACCOUNT } }
    expect((await runBrick(brick, given)).outputs).toEqual(matched)
    expect(check(configOf(POLKADOT))).toEqual([])
  })
  it.each([MISTYPED, POLKADOT.replace('o', '0')])('refuses the literal %s', (literal) => {
    const errors = check({ ...configOf(literal), ss58: true })?.filter(({ severity }) => severity !== 'warning')
    expect(errors).toMatchObject([{ message: expect.stringContaining('not a valid SS58 address') }])
  })
})

describe('List', () => {
  const filter = { operation: 'filter', items: 'text', formula: `item == "${POLKADOT}"` }
  const value = [ALICE, KUSAMA, POLKADOT, MISTYPED]
  const check = (config: object) => list.check?.({ config: list.config.parse(config), inputs: {} })
  it('matches an account under any prefix once the setting is on', async () => {
    expect(await valueFrom(list, { ...filter, ss58: true }, { value })).toEqual([ALICE, KUSAMA, POLKADOT])
    expect(await valueFrom(list, { operation: 'unique', items: 'text', ss58: true }, { value })).toEqual([ALICE, MISTYPED])
    expect(check({ ...filter, ss58: true })).toEqual([])
  })
  it('compares as text without the setting, and offers to turn it on', async () => {
    expect(await valueFrom(list, filter, { value })).toEqual([POLKADOT])
    expect(list.config.parse(filter)).not.toHaveProperty('ss58')
    expect(check(filter)).toMatchObject([{ severity: 'warning', fix: { path: 'ss58', value: true } }])
  })
})

it('writes an account as SS58 in a text template', async () => {
  const config = { template: '{{who:polkadot}} {{who:kusama}} {{who:ss58}} {{who}}', inputs: { who: ACCOUNT } }
  expect(Object.values(await outputsOf(textTemplate, config, { who: ALICE }))).toEqual([`${POLKADOT} ${KUSAMA} ${GENERIC} ${ALICE}`])
})

it('offers a brick that turns text or JSON into an account', () => {
  const bridgesFrom = (type: string) => mismatchOf(parseType(type), parseType(ACCOUNT))?.bridges
  expect(bridgesFrom('text')).toMatchObject([{ brick: 'decode', config: { format: 'ss58' } }])
  expect(bridgesFrom('json')).toMatchObject([{ brick: 'json-select', config: { as: 'account' } }])
})
