import { expect, it } from 'vitest'
import type * as z from 'zod'
import { catalogueOf, compile, describeBrick, findBrickByRef, makeBundle, tryBrick } from '../engine/core'
import { anyBrick, workflow } from '../engine/sdk'
import { graphSchema } from '../engine/workflow/graph/graph'
import { bricks } from '.'
import { type Brick, checkExamples, defaultConfig } from './kit'
import { fakeHttp } from './kit/run-brick.fixture'

const catalogue = catalogueOf(bricks)
const fieldsOf = (brick: Brick) => Object.entries<z.ZodType>(brick.config.shape).map(([name, field]) => ({ name, ...field.meta() }))

/** Defaults that look like examples, but are a service’s own address. */
const SERVICE_ADDRESSES = /^(?:storage-write\.(?:nodeUrl|pinataUrl|lighthouseUrl|bundlerUrl)|storage-read\.gateway)$/
const NAMES_A_TARGET = new Set(['url', 'contract', 'pair', 'abi-function', 'substrate-entry', 'path'])
const LOOKS_LIKE_A_TARGET = /:\/\/|0x[0-9a-f]{40}|\w@\w|\w\.[a-z]{2,}:\d|example|demo|\b(?:u?int\d+|bytes32) \w/i

it('marks every default that names a source, a receiver or an interface as an example', () => {
  const unmarked = [...catalogue.values()].flatMap((brick) =>
    fieldsOf(brick).flatMap(({ name, widget = '', exampleDefault }) => {
      const text = JSON.stringify(defaultConfig(brick)?.[name] ?? '')
      const isExample = !/^(?:""|\[]|{})$/.test(text) && (NAMES_A_TARGET.has(widget) || LOOKS_LIKE_A_TARGET.test(text))
      return isExample && !exampleDefault && !SERVICE_ADDRESSES.test(`${brick.id}.${name}`) ? [`${brick.id}@${brick.version}.${name}`] : []
    }),
  )
  expect(unmarked).toEqual([])
})

function compileFetch(version: number, url: string | undefined) {
  const flow = workflow('Gold')
  const { run } = flow.add('trigger', anyBrick('manual', 1)())
  flow.add('api', anyBrick('http-fetch', version)({ url }, { run }))
  const result = compile(graphSchema.parse(flow.toJSON()), catalogue)
  return { ...result, found: result.diagnostics.filter(({ path }) => path === 'url') }
}

it('refuses an undefined URL in the newest version, and keeps the brick’s ports', () => {
  const { ok, found, nodes } = compileFetch(7, undefined)
  expect([ok, found]).toMatchObject([false, [{ severity: 'error', code: 'setting_missing', node: 'api' }]])
  expect(nodes.api?.outputs).toHaveProperty('body')
})

it('writes out the example with which an earlier version ran', () => {
  const url = 'https://market.demo.invalid/coinbase/products/ETH-USD/ticker'
  const [omitted, explicit] = [compileFetch(3, undefined), compileFetch(3, url)]
  expect([omitted.found, explicit.found]).toEqual([[], []])
  expect(omitted.compiled && makeBundle(omitted.compiled).id).toBe(explicit.compiled ? makeBundle(explicit.compiled).id : 'none')
})

it('requires only the settings that apply', () => {
  const missing = (channel: string) => checkExamples(catalogue.get('notify@7') as Brick, { channel }).map(({ path }) => path)
  expect(['slack', 'email', 'telegram'].map(missing)).toEqual([['url'], ['server'], []])
})

it.each([
  ['notify@7', 'slack', 'setting_missing', /^Notify has no destination.* Slack webhook’s address under “URL”, or change “Send to”\.$/],
  ['notify@7', 'email', 'setting_missing', /under “Mail server”/],
])('says what %s lacks for %s, and where to enter it', (ref, channel, code, message) => {
  const brick = catalogue.get(ref)
  expect(brick && checkExamples(brick, { channel })).toMatchObject([{ code, message: expect.stringMatching(message) }])
})

it('describes a required setting without a default', () => {
  const { config } = describeBrick(catalogue.get('http-fetch@7') as Brick)
  expect(config.required).toEqual(['url'])
  expect(config).not.toHaveProperty('properties.url.default')
})

it('refuses to run a brick by itself without the setting', async () => {
  const { http } = fakeHttp(() => ({ body: '{}' }))
  const { brick } = findBrickByRef(catalogue, 'http-fetch', 'brick_unknown')
  expect(await tryBrick({ brick, config: {}, inputs: {}, nowMs: 0, http })).toMatchObject({ ok: false, fault: { code: 'setting_missing' } })
})
