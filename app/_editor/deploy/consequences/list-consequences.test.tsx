import { readFileSync } from 'node:fs'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import * as z from 'zod'
import type { FeedChange } from '@/app/_schemas'
import { bricks } from '@/bricks'
import oneSourceFeed from '@/bricks/json-select/example.json'
import { SENDER_SETTINGS } from '@/engine/analysis/consequences/broken-callers'
import { consequenceKey } from '@/engine/analysis/consequences/consequence'
import { BRICK_RULES, GUARDS, SHARED_RULES } from '@/engine/analysis/consequences/known-changes'
import { brickOf, catalogue, contentOf, isInUse } from '@/engine/analysis/consequences/version'
import { type DeploymentTerms, emptyGraph, type Graph, type GraphNode, graphSchema, migrateGraph, newestBrick } from '@/engine/core'
import { payoutGraph } from '@/engine/workflow/upgrade/payout.fixture'
import type { DeployForm } from '../deploy-form'
import { addressOfByte, formOf, LOCAL, localChain, runningTerms, someOperators } from '../sheet.fixture'
import { ConsequenceCount, ConsequencesSection } from './consequences-section'
import { type ConsequenceFacts, explainUnconfirmed, listConsequences } from './list-consequences'

const templateOf = (name: string) => graphSchema.parse(JSON.parse(readFileSync(`public/templates/${name}.json`, 'utf8')))
const demo = templateOf('eth-usd-demo')
const terms: DeploymentTerms = { ...runningTerms, targets: { feed: [{ chain: LOCAL, contract: 'feed' }] } }
const feed = { address: addressOfByte(0x12), decimals: 8, description: 'ETH / USD', values: 'price(ETH/USD)' }
const moved = { ...feed, address: addressOfByte(0x34), decimals: 2 }
const feedBecomes = (now: FeedChange['now']): FeedChange[] => [{ node: 'feed', chain: LOCAL, chainName: 'Local chain', was: feed, now }]

const withSettings = (id: string, config: GraphNode['config'], graph = demo): Graph => ({
  ...graph,
  nodes: graph.nodes.map((node) => (node.id === id ? { ...node, config: { ...node.config, ...config } } : node)),
})

/** The demo with one more brick after its agreement. */
const withBrick = (brick: string, config: GraphNode['config'], id = 'extra', port = 'value'): Graph => ({
  ...demo,
  nodes: [...demo.nodes, { id, brick, version: newestBrick(catalogue, brick)?.version ?? 1, config, position: { x: 0, y: 0 } }],
  wires: [
    ...demo.wires.map((wire) => (wire.from.node === 'agree' ? { ...wire, from: { node: id, port } } : wire)),
    { from: { node: 'agree', port: 'value' }, to: { node: id, port: 'value' } },
  ],
})
const bounded = withBrick('bound', { min: '100', max: '9000' })

interface Upgrade extends Partial<Pick<ConsequenceFacts, 'graph' | 'stress' | 'rehearsal' | 'dryRun' | 'diagnostics'>> {
  was?: Graph
  running?: DeploymentTerms
  form?: Partial<DeployForm>
  feeds?: FeedChange[]
  warnings?: NonNullable<ConsequenceFacts['quote']>['warnings']
}

const contents = new WeakMap()

function compileOnce(graph: Graph) {
  if (!contents.has(graph)) contents.set(graph, contentOf(graph))
  return contents.get(graph)
}

function listOf({ graph = demo, was = demo, running = terms, form, feeds = feedBecomes(feed), warnings = [], ...checks }: Upgrade) {
  const [content, runningContent] = [compileOnce(graph), compileOnce(was)]
  if (!content || !runningContent) throw new Error('A graph of the test does not compile.')
  const change = { bundleId: '', same: false, permissions: [], feeds, terms: running }
  return listConsequences({
    graph,
    content,
    chains: [localChain],
    diagnostics: [],
    dryRun: 'passed',
    stress: undefined,
    rehearsal: undefined,
    ...checks,
    form: formOf({ targets: running.targets, ...form }, running),
    isThrowaway: false,
    running: { terms: running, content: runningContent },
    quote: { warnings, secrets: [], costs: [], substrateCosts: [], targets: [], change },
  })
}

const keysOfUnchanged = (was: Graph) => listOf({ was, graph: was }).map(consequenceKey)

/** Leaves out what the running version is warned of too. */
function listAdded(upgrade: Upgrade, known = keysOfUnchanged(upgrade.was ?? demo)) {
  return listOf(upgrade).filter((consequence) => !known.includes(consequenceKey(consequence)))
}

const calling = (byte: number) => ({ feed: [{ chain: LOCAL, contract: addressOfByte(byte) }] })
const lostState = { was: payoutGraph(), graph: payoutGraph({ id: 'other' }), feeds: [] }

const changeoverOf = (graph: Graph): Upgrade => ({ was: graph, graph, form: { runBy: 'operators', operators: someOperators(4) } })

const nodeOf = (id: string, brick: string, config: GraphNode['config'] = {}): GraphNode => ({
  id,
  brick,
  config,
  position: { x: 0, y: 0 },
  version: newestBrick(catalogue, brick)?.version ?? 1,
})
/** Wires are written as `agree.value>pay.amount`. */
const graphOf = (nodes: GraphNode[], wires: string): Graph => ({
  ...emptyGraph(),
  nodes,
  wires: wires.split(' ').map((wire) => {
    const [from = '', output = '', to = '', input = ''] = wire.split(/[.>]/)
    return { from: { node: from, port: output }, to: { node: to, port: input } }
  }),
})
const payout = graphOf(
  [
    nodeOf('tick', 'interval', { everyMs: 60_000 }),
    nodeOf('api', 'http-fetch', { url: 'https://shop.test/order' }),
    nodeOf('pick', 'json-select', { path: '$.amount', as: 'decimal' }),
    nodeOf('agree', 'identical'),
    nodeOf('limit', 'rate-limit', { most: 2, windowMs: 86_400_000 }),
    nodeOf('pay', 'contract-write', { signature: 'pay(uint256 amount)', decimalsOf: { amount: 6 } }),
  ],
  'tick.run>api.run api.body>pick.json pick.value>agree.value agree.value>limit.value limit.value>pay.amount',
)
const ratioOf = (a: string, b: string, [first, second] = ['one', 'two']) =>
  graphOf(
    [
      nodeOf('tick', 'interval'),
      nodeOf(first, 'price-oracle', { pair: 'ETH/USD' }),
      nodeOf(second, 'price-oracle', { pair: 'BTC/USD' }),
      nodeOf('ratio', 'formula', { expression: 'a / b', inputs: { a: 'decimal', b: 'decimal' } }),
      nodeOf('agree', 'median'),
      nodeOf('feed', 'feed-write'),
    ],
    `tick.run>${a}.run tick.run>${b}.run ${a}.price>ratio.a ${b}.price>ratio.b ratio.result>agree.value agree.value>feed.value`,
  )
const sending = (brick: string, config: GraphNode['config']) =>
  graphOf([nodeOf('tick', 'interval'), nodeOf('send', brick, config)], 'tick.run>send.run')
const telegram = sending('notify', { channel: 'telegram', chat: '@ops', message: 'Hello' })
const mail = sending('notify', { channel: 'email', server: 'mail.test:587', from: 'a@mail.test', to: ['b@mail.test'], message: 'Hello' })
const post = sending('http-send', { url: 'https://shop.test/hook?key=one&shop=1', headers: { 'x-api-key': 'one' } })
const reporting = withSettings('pay', { mode: 'onReport', report: 'uint256 amount' }, payout)
const alarm = templateOf('conditional-write')
const withRateLimit = (graph: Graph): Graph => ({
  ...graph,
  nodes: [...graph.nodes, nodeOf('limit', 'rate-limit')],
  wires: [...graph.wires.filter(({ from }) => from.node !== 'hot'), ...graphOf([], 'hot.true>limit.run limit.pass>alert.run').wires],
})
const custom = (url: string) => withSettings('oracle', { demo: false, custom: [{ name: 'own', url, path: '$.price' }] })
const markets = (...sources: string[]) => withSettings('oracle', { sources })
const editing = (was: Graph, id: string, config: GraphNode['config']): Upgrade => ({ was, graph: withSettings(id, config, was), feeds: [] })

const keyed = withSettings('api', { url: 'https://shop.test/?key=eth' }, payout)
const paidTwice: Graph = {
  ...payout,
  nodes: [...payout.nodes, ...payout.nodes.slice(-1).map((node) => ({ ...node, id: 'repay' }))],
  wires: [...payout.wires, ...graphOf([], 'limit.value>repay.amount').wires],
}
const firstVersion: Graph = {
  ...payout,
  nodes: payout.nodes.map((node) => (node.id === 'pay' ? { ...node, version: 1, config: { signature: 'pay(uint256 amount)' } } : node)),
}

const HARMFUL: [name: string, upgrade: Upgrade, harm: string, words: RegExp][] = [
  ['other decimals', { feeds: feedBecomes(moved) }, 'consumers', /0x121212…1212 .* last value forever.*decimals change from 8 to 2/s],
  ['a removed target', { feeds: feedBecomes(null) }, 'consumers', /last value forever.*no longer a target/s],
  ['another pair', { graph: withSettings('oracle', { pair: 'BTC/USD' }) }, 'consumers', /get BTC\/USD values .* ETH\/USD values/],
  ['a longer heartbeat', { graph: withSettings('deviation', { heartbeatMs: 86_400_000 }) }, 'consumers', /as stale.*Heartbeat changes/s],
  ['a pause at weekends', { graph: withSettings('trigger', { expression: '* * * * 1-5' }) }, 'consumers', /as stale/],
  ['another contract', { running: { ...terms, targets: calling(1) }, form: { targets: calling(2) }, feeds: [] }, 'consumers', /0x010101/],
  ['other decimals in a call', editing(payout, 'pay', { decimalsOf: { amount: 18 } }), 'consumers', /pay\(uint256\).*from 6 to 18/s],
  ['another report layout', editing(reporting, 'pay', { report: 'uint128 amount' }), 'consumers', /encoded differently.*uint128/s],
  ['another chat', editing(telegram, 'send', { chat: '@other' }), 'consumers', /current recipient/],
  ['another e-mail address', editing(mail, 'send', { to: ['c@mail.test'] }), 'consumers', /current recipient/],
  ['another query', editing(post, 'send', { url: 'https://shop.test/hook?key=one&shop=2' }), 'data', /URL changes/],
  ['a higher rate limit', editing(payout, 'limit', { most: 500, windowMs: 1000 }), 'data', /more often.*from 2 to 500.*Window/s],
  ['a faster schedule before a call', editing(payout, 'tick', { everyMs: 10_000 }), 'data', /more often/],
  ['a repeated call', { was: payout, graph: paidTwice, feeds: [] }, 'data', /pay\(uint256\) can be made twice/],
  ['another key that selects the data', editing(keyed, 'api', { url: 'https://shop.test/?key=btc' }), 'data', /URL changes/],
  ['an inverted condition', editing(alarm, 'hot', { operator: 'lt' }), 'data', /other cases/],
  ['swapped wires', { was: ratioOf('one', 'two'), graph: ratioOf('two', 'one') }, 'data', /0x121212.*Formula, the input/s],
  ['another custom source', { was: custom('https://a.test/'), graph: custom('https://b.test/') }, 'data', /Custom sources changes/],
  ['swapped markets', { was: markets('coinbase', 'kraken', 'gemini'), graph: markets('coinbase', 'kraken', 'okx') }, 'data', /Markets/],
  ['an added average', { graph: withBrick('ewma', {}) }, 'data', /is added/],
  ['a bound that replaces values', { graph: withBrick('bound', { max: '9', outside: 'clamp' }) }, 'data', /Bound is added/],
  ['lost state of a call', lostState, 'state', /may go out again.*Dedupe/s],
  ['a renamed average', { was: withBrick('ewma', {}), graph: withBrick('ewma', {}, 'other') }, 'state', /forgets all earlier runs/],
  ['a reset', { form: { state: 'empty' }, ...lostState }, 'state', /forgets all earlier runs/],
  ['a changeover of a feed', changeoverOf(demo), 'other', /^Changing to operators cannot be undone/],
  ['a changeover of an average', changeoverOf(withBrick('ewma', {})), 'state', /an average or a count, change\..*cannot be undone/s],
  ['a changeover of a payout', { ...changeoverOf(payoutGraph()), feeds: [] }, 'state', /payments may be repeated/],
  ['a removed guard', { was: bounded }, 'data', /outside the range.*Bound is removed/s],
  ['a bypassed guard', { was: bounded, graph: { ...bounded, wires: [...demo.wires, ...bounded.wires.slice(-1)] } }, 'data', /bypass Bound/],
  ['a wider guard', { was: bounded, graph: withSettings('extra', { max: '' }, bounded) }, 'data', /Max changes from 9000 to none/],
  ['a wider tolerance', { graph: withSettings('agree', { maxDispersion: '50' }) }, 'data', /workers disagree more/],
  ['a lower minimum of sources', { graph: withSettings('oracle', { minSources: 1 }) }, 'data', /Fewer sources/],
  ['fewer sources', { graph: withSettings('oracle', { sources: ['coinbase', 'kraken', 'gemini'] }) }, 'data', /3 sources instead of 6/],
  ['a smaller committee', { form: { n: 1 } }, 'data', /A single member could forge/],
  ['a failed stress test', { stress: { verdict: 'reached', summary: '2 of 9 reach the chain.' } }, 'data', /2 of 9/],
  ['a refused dry run', { dryRun: 'refused' }, 'data', /dry run was refused/],
  ['a warning with a new code', { warnings: [{ code: 'new', message: 'It is new.', remedy: '' }] }, 'other', /It is new/],
]

it.each(HARMFUL)('lists %s once, and blocks signing if it breaks consumers or discards state', (_name, upgrade, harm, words) => {
  const list = listAdded(upgrade)
  expect(list.map((consequence) => consequence.harm)).toEqual([harm])
  expect(list.map(consequenceKey).join()).toMatch(words)
  expect(explainUnconfirmed(list, []) !== undefined).toBe(harm === 'consumers' || harm === 'state')
  expect(explainUnconfirmed(list, list.map(consequenceKey))).toBeUndefined()
})

it('names each harm of an upgrade that loosens several checks', () => {
  const graph = withSettings('agree', { maxDispersion: '50' }, withSettings('oracle', { maxAgeMs: 86_400_000 }))
  expect(listAdded({ graph }).map(consequenceKey)).toEqual([
    expect.stringMatching(/Older data.*Price oracle/s),
    expect.stringMatching(/workers disagree more.*Median/s),
  ])
})

it('lists nothing for an unchanged workflow', () => expect(listOf({})).toEqual([]))

it.each<[string, Upgrade]>([
  ['a shorter heartbeat', { graph: withSettings('deviation', { heartbeatMs: 120_000 }) }],
  ['a new guard', { graph: bounded }],
  ['a renamed guard', { was: bounded, graph: withBrick('bound', { min: '100', max: '9000' }, 'other') }],
  ['a tighter guard', editing(bounded, 'extra', { max: '8000' })],
  ['a new gate before a call', { was: alarm, graph: withRateLimit(alarm), feeds: [] }],
  ['a faster schedule of a feed', { was: withSettings('trigger', { expression: '*/2 * * * *' }) }],
  ['an added market', { was: markets('coinbase', 'kraken', 'gemini'), graph: markets('coinbase', 'kraken', 'gemini', 'okx') }],
  ['renamed sources', { was: ratioOf('one', 'two'), graph: ratioOf('z', 'a', ['z', 'a']) }],
  ['rotated keys', editing(post, 'send', { url: 'https://shop.test/hook?key=two&shop=1', headers: { 'x-api-key': 'two' } })],
  ['a larger committee', { form: { n: 10 } }],
])('lists nothing for %s', (_name, upgrade) => expect(listAdded(upgrade)).toEqual([]))

it('needs no acknowledgement for the settings that the upgrade of a brick fills in', () => {
  const graph = migrateGraph(firstVersion, catalogue)
  expect(graph.nodes.at(-1)?.config).toMatchObject({ decimalsOf: { amount: 8 } })
  expect(explainUnconfirmed(listAdded({ was: firstVersion, graph, feeds: [] }), [])).toBeUndefined()
})

it.each(['dedupe', 'jump-limit'])('says that a deleted %s is gone, also if the whole state is reset', (brick) => {
  const list = listOf({ was: withBrick(brick, {}), form: { state: 'empty' } })
  expect(list.map(({ cause }) => cause)).toEqual([expect.stringMatching(/state go back/), expect.stringMatching(/is removed/)])
})

/** Changes that tighten a guard, keep a feed fresher or only affect how a request is made. `*` is any change of the setting. */
const HARMLESS = [
  ...['timeoutMs *', 'retries *', 'backoffMs *', 'maxBytes *', 'headers *', 'token *', 'password *', 'heartbeatMs down'],
  ...['maxAgeMs down', 'maxDispersion down', 'maxDispersionAbs down', 'maxSpread down', 'percent down', 'most down', 'max down', 'min up'],
  'spreadLimit down',
  ...['windowMs up', 'minSources up', 'deliveryGas up', 'confirmations up', 'demo *'],
]
const optionsSchema = z.object({ properties: z.record(z.string(), z.object({ enum: z.array(z.json()).optional() })) })

/** Other values for a setting, each with the direction of the change. */
function variantsOf(value: GraphNode['config'][string], options: GraphNode['config'][string][] = []) {
  const variants: [string, GraphNode['config'][string]][] = options.filter((one) => one !== value).map((one) => ['other', one])
  if (options.length > 0) return variants
  if (typeof value === 'boolean') variants.push(['other', !value])
  else if (typeof value === 'number') variants.push(['up', value * 2 + 1], ['down', Math.floor(value / 2)])
  else if (typeof value === 'string' && /^[\d.]+$/.test(value)) variants.push(['up', `1${value}`], ['down', String(Number(value) / 2)])
  else if (typeof value === 'string') variants.push(['other', `${value}x`], ['other', `${value.slice(0, -1)}0`])
  else if (Array.isArray(value)) variants.push(['other', value.slice(1)])
  else if (value) for (const key of Object.keys(value)) variants.push(['other', { ...value, [key]: 1 }])
  return variants.filter(([, other]) => JSON.stringify(other) !== JSON.stringify(value))
}

it.each(Object.entries({ demo, keeper: templateOf('upkeep'), alarm, payout, alert: templateOf('large-transfer'), mail }))(
  'lists a change of any setting of %s, unless it is harmless',
  (_name, was) => {
    // The quote reports the settings of a feed.
    const steps = contentOf(was)?.plan.steps.filter(({ brick }) => brick !== 'feed-write') ?? []
    const known = keysOfUnchanged(was)
    const results = steps.flatMap((step) => {
      const { properties } = optionsSchema.parse(z.toJSONSchema(brickOf(step)?.config, { io: 'input', unrepresentable: 'any' }))
      return Object.entries(z.record(z.string(), z.json()).parse(step.config)).flatMap(([key, value]) =>
        variantsOf(value, properties[key]?.enum).flatMap(([direction, other]) => {
          const graph = withSettings(step.id, { [key]: other }, was)
          if (!isInUse(step, key) || !compileOnce(graph)) return []
          const count = listAdded({ was, graph, feeds: [] }, known).length
          const isHarmless = HARMLESS.includes(`${key} *`) || HARMLESS.includes(`${key} ${direction}`)
          return { change: `${step.id}: ${key} ${JSON.stringify(other)}`, count, expected: isHarmless ? 0 : 1 }
        }),
      )
    })
    expect(results.length).toBeGreaterThan(8)
    expect(results.filter(({ count, expected }) => count !== expected)).toEqual([])
  },
)

it('says that a running check may add warnings, even before there is one', () => {
  const render = (isRehearsing: boolean) =>
    renderToStaticMarkup(
      <ConsequencesSection consequences={[]} isRehearsing={isRehearsing} graph={demo} form={formOf()} change={() => {}} />,
    )
  expect(render(true)).toContain('The rehearsal is still running')
  expect(render(false)).toBe('')
})

it('counts and shows every consequence, worst first', () => {
  const consequences = listOf({
    warnings: [{ code: 'over_limit', message: 'Too many requests.', remedy: '' }],
    feeds: feedBecomes(moved),
    form: { n: 4, state: 'empty' },
  })
  expect(consequences.map(({ harm }) => harm)).toEqual(['consumers', 'state', 'data', 'other'])
  expect(renderToStaticMarkup(<ConsequenceCount consequences={consequences} />)).toContain('4 warnings')
  const html = renderToStaticMarkup(<ConsequencesSection consequences={consequences} graph={demo} form={formOf()} change={() => {}} />)
  const places = consequences.map(({ result }) => html.indexOf(result))
  expect(places).toEqual(places.filter((at) => at >= 0).sort((a, b) => a - b))
  expect(html.match(/role="checkbox"/g)).toHaveLength(2)
})

it('asks again when an accepted consequence changes', () => {
  const accepted = listOf({ feeds: feedBecomes(moved) }).map(consequenceKey)
  expect(explainUnconfirmed(listOf({ feeds: feedBecomes({ ...moved, decimals: 4 }) }), accepted)).toMatch(/breaks consumers/)
})

it('waits for each warning that the quote wants confirmed', () => {
  const confirmable = { remedy: '', needsConfirmation: true as const }
  const list = listOf({
    warnings: [
      { code: 'demo_data', message: 'Demo data.', ...confirmable },
      { code: 'no_controller', message: 'No controller.', chain: LOCAL, ...confirmable },
    ],
  })
  const keys = list.map(consequenceKey)
  expect(explainUnconfirmed(list, [])).toMatch(/^The workflow uses demo data/)
  expect(explainUnconfirmed(list, keys.slice(0, 1))).toMatch(/^Enter a controller/)
  expect(explainUnconfirmed(list, keys)).toBeUndefined()
})

it('names only bricks and settings that exist', () => {
  for (const id of Object.keys(GUARDS)) expect(newestBrick(catalogue, id), id).toBeDefined()
  expect([...bricks].flatMap(({ config }) => Object.keys(config.shape))).toEqual(expect.arrayContaining(Object.keys(SHARED_RULES)))
  const named = [...Object.entries(SENDER_SETTINGS), ...Object.entries(BRICK_RULES).map(([id, keys]) => [id, Object.keys(keys)] as const)]
  for (const [id, keys] of named)
    expect(Object.keys(newestBrick(catalogue, id)?.config.shape), id).toEqual(expect.arrayContaining([...keys]))
})

it('warns of a single source only in the upgrade that introduces it, and leaves missing safeguards to the checklist', () => {
  const graph = graphSchema.parse(oneSourceFeed)
  const warning = expect.objectContaining({ cause: 'A written value depends on one source.' })
  expect(listOf({ graph })).toContainEqual(warning)
  expect(listOf({ graph, was: graph })).not.toContainEqual(warning)
  expect(listOf({ warnings: [{ code: 'approvers_simulated', message: 'Simulated.', remedy: '' }] })).toEqual([])
})

it('says that a repaired source agrees again, in place of the warning that the value is fetched differently', () => {
  const upgrade = { was: custom('https://a.test/'), graph: custom('https://b.test/') }
  const rehearsal = { runs: [], counts: { total: 1 }, repair: { sources: ['Mine'], distancePercent: 0.005, runs: [7] } }
  expect(listAdded({ ...upgrade, rehearsal })).toMatchObject([{ harm: 'other', result: '“Mine” agrees with the other sources again.' }])
})
