import { expect, it } from 'vitest'
import * as z from 'zod'
import { type Brick, readSettings } from '../../../bricks/kit'
import example from '../../../bricks/sources/example.json'
import { graphSchema } from '../graph/graph'
import { parseGraph } from '../graph/parse-graph'
import { compile } from './compile'
import { call, catalogue, pickedGraph } from './unverified.fixture'

const source = graphSchema.parse(example).nodes.flatMap(({ config }) => z.array(z.looseObject({})).safeParse(config.sources).data ?? [])[0]

const fieldSchema = z.looseObject({
  widget: z.string().optional(),
  properties: z.record(z.string(), z.unknown()).default({}),
  items: z.unknown().optional(),
})

/** Returns, for each setting with one of these widgets at any depth, the settings that give it `value`. */
function settingsWith(schema: unknown, widgets: readonly string[], value: string): unknown[] {
  const field = fieldSchema.safeParse(schema).data
  if (!field) return []
  if (widgets.includes(field.widget ?? '')) return [value]
  return [
    ...Object.entries(field.properties).flatMap(([name, inner]) => settingsWith(inner, widgets, value).map((one) => ({ [name]: one }))),
    ...settingsWith(field.items, widgets, value).map((one) => [one]),
  ]
}

/** Lists what a brick says about some settings. */
function messagesOf(brick: Brick, settings: object): string {
  const { data, error } = readSettings(brick, JSON.stringify(settings).includes('tokenUrl') ? withOauth(settings) : { ...settings })
  return JSON.stringify(error?.issues ?? brick.check?.({ config: data, inputs: {} }))
}

/** Completes the settings around a token URL, which is only checked if OAuth2 is chosen. */
function withOauth(settings: object) {
  const request = { url: 'https://api.example.com', auth: 'oauth2', tokenUrl: 'wss://stream.example.com' }
  return 'sources' in settings ? { sources: [{ ...source, request, guards: {} }] } : request
}

it.each([
  ['wss://stream.example.com', ['url'], 'WebSockets are not supported'],
  ['stellar:testnet', ['chain', 'substrate-chain'], 'Only EVM chains (eip155:…) and Substrate chains (polkadot:…)'],
])('every setting of every brick version that refuses %s says why', (value, widgets, expected) => {
  const cases = [...catalogue.values()].flatMap((brick) =>
    settingsWith(z.toJSONSchema(brick.config, { io: 'input' }), widgets, value).map((settings) => ({ brick, settings: Object(settings) })),
  )
  expect(cases.length).toBeGreaterThan(10)
  const silent = cases.filter(({ brick, settings }) => !messagesOf(brick, settings).includes(expected))
  expect(silent.map(({ brick, settings }) => `${brick.id}@${brick.version} ${JSON.stringify(settings)}`)).toEqual([])
})

it('a target on a chain of another family is refused by that family’s name', () => {
  const graph = { ...pickedGraph([], []), meta: { targets: { write: [{ chain: 'stellar:testnet', contract: 'call' }] } } }
  expect(parseGraph(graph)).toMatchObject({ diagnostics: [{ message: expect.stringContaining('family “stellar” is not supported') }] })
})

it.each(['encode', 'decode'])('%s says that compression is not supported, and lists its formats', (brick) => {
  const { diagnostics } = compile(pickedGraph([['zip', brick, { format: 'gzip' }]], ['one.value zip.value']), catalogue)
  expect(diagnostics.find(({ code }) => code === 'bad_config')?.message).toMatch(/Compression is not supported\. Choose one of .*json/)
})

const stateful = [...catalogue.values()].filter((brick) => brick.stateful || brick.kind === 'state')

it.each([...new Map(stateful.map(({ id, title }) => [id, title]))])(
  'a source after %s names the stored state as the cause',
  (id, title) => {
    const wires = ['tick.run state.run', 'read.text same.value', 'same.value write.text']
    const graphWith = (more: string[]) =>
      pickedGraph(
        [['state', id], ['read', 'http-fetch', { url: 'https://api.example.com' }], ['same', 'identical'], call('post(string text)')],
        [...wires, ...more],
      )
    const [port] = Object.keys(compile(graphWith([]), catalogue).nodes.state?.outputs ?? {})
    const { diagnostics } = compile(graphWith([`state.${port} read.run`]), catalogue)
    expect(diagnostics.filter(({ code }) => code.endsWith('_after_agree'))).toMatchObject([
      { node: 'read', message: expect.stringContaining(`stored state of ${title}. State before a source is not supported`) },
    ])
  },
)
