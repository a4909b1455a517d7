import { readFileSync } from 'node:fs'
import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import type { FeedChange } from '@/app/_schemas'
import { type DeploymentTerms, type Graph, type GraphNode, graphSchema, newestBrick } from '@/engine/core'
import type { DeployForm } from '../deploy-form'
import { addressOfByte, formOf, LOCAL, localChain, runningTerms, someOperators } from '../sheet.fixture'
import { SENDER_SETTINGS } from './broken-callers'
import { consequenceKey } from './consequence'
import { ConsequenceCount, ConsequencesSection } from './consequences-section'
import { type ConsequenceFacts, explainUnconfirmed, listConsequences } from './list-consequences'
import { catalogue, contentOf } from './version'
import { GUARD_SETTINGS, GUARDS } from './weakened-guards'

const demo = graphSchema.parse(JSON.parse(readFileSync('public/templates/eth-usd-demo.json', 'utf8')))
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

interface Upgrade extends Partial<Pick<ConsequenceFacts, 'graph' | 'stress' | 'dryRun' | 'diagnostics'>> {
  was?: Graph
  running?: DeploymentTerms
  form?: Partial<DeployForm>
  feeds?: FeedChange[]
  warnings?: NonNullable<ConsequenceFacts['quote']>['warnings']
}

function listOf({ graph = demo, was = demo, running = terms, form, feeds = feedBecomes(feed), warnings = [], ...checks }: Upgrade) {
  const [content, runningContent] = [contentOf(graph), contentOf(was)]
  if (!content || !runningContent) throw new Error('A graph of the test does not compile.')
  const change = { bundleId: '', same: false, permissions: [], feeds, terms: running }
  return listConsequences({
    ...{ graph, content, chains: [localChain], diagnostics: [], dryRun: 'passed', stress: undefined, rehearsal: undefined, ...checks },
    form: formOf({ targets: running.targets, ...form }, running),
    isThrowaway: false,
    running: { terms: running, content: runningContent },
    quote: { warnings, secrets: [], costs: [], substrateCosts: [], targets: [], change },
  })
}

const calling = (byte: number) => ({ feed: [{ chain: LOCAL, contract: addressOfByte(byte) }] })
const lostState = { code: 'state_discarded', message: 'The Dedupe brick “a” is removed. Calls may repeat.', remedy: 'Keep it.' }

const HARMFUL: [name: string, upgrade: Upgrade, harm: string, words: RegExp][] = [
  ['other decimals', { feeds: feedBecomes(moved) }, 'consumers', /0x121212…1212 .* last value forever.*decimals change from 8 to 2/s],
  ['a removed target', { feeds: feedBecomes(null) }, 'consumers', /last value forever.*no longer a target/s],
  ['another pair', { feeds: feedBecomes({ ...feed, values: 'price(BTC/USD)' }) }, 'consumers', /get BTC\/USD values .* ETH\/USD values/],
  ['a longer heartbeat', { graph: withSettings('deviation', { heartbeatMs: 86_400_000 }) }, 'consumers', /as stale.*Heartbeat changes/s],
  ['a pause at weekends', { graph: withSettings('trigger', { expression: '* * * * 1-5' }) }, 'consumers', /as stale/],
  ['another contract', { running: { ...terms, targets: calling(1) }, form: { targets: calling(2) }, feeds: [] }, 'consumers', /0x010101/],
  ['lost state of a call', { warnings: [lostState] }, 'state', /may go out again.*Dedupe/s],
  ['a renamed average', { was: withBrick('ewma', {}), graph: withBrick('ewma', {}, 'other') }, 'state', /forgets all earlier runs/],
  ['a reset', { form: { state: 'empty' }, warnings: [lostState] }, 'state', /forgets all earlier runs/],
  ['a changeover', { form: { runBy: 'operators', operators: someOperators(7) } }, 'state', /cannot be undone/],
  ['a removed guard', { was: bounded }, 'data', /outside the range.*Bound is removed/s],
  ['a bypassed guard', { was: bounded, graph: { ...bounded, wires: [...demo.wires, ...bounded.wires.slice(-1)] } }, 'data', /bypass Bound/],
  ['a wider guard', { was: bounded, graph: withSettings('extra', { max: '' }, bounded) }, 'data', /Max changes from 9000 to none/],
  ['a wider tolerance', { graph: withSettings('agree', { maxDispersion: '50' }) }, 'data', /workers disagree more/],
  ['a lower minimum of sources', { graph: withSettings('oracle', { minSources: 1 }) }, 'data', /Fewer sources/],
  ['fewer sources', { graph: withSettings('oracle', { sources: ['coinbase', 'kraken', 'gemini'] }) }, 'data', /3 instead of 6/],
  ['a smaller committee', { form: { n: 1 } }, 'data', /A single member could forge/],
  ['a failed stress test', { stress: { verdict: 'reached', summary: '2 of 9 reach the chain.' } }, 'data', /2 of 9/],
  ['a refused dry run', { dryRun: 'refused' }, 'data', /dry run was refused/],
  ['a warning with a new code', { warnings: [{ code: 'new', message: 'It is new.', remedy: '' }] }, 'other', /It is new/],
]

it.each(HARMFUL)('lists %s once, and blocks signing if it breaks consumers or discards state', (_name, upgrade, harm, words) => {
  const list = listOf(upgrade)
  expect(list.map((consequence) => consequence.harm)).toEqual([harm])
  expect(list.map(consequenceKey).join()).toMatch(words)
  expect(explainUnconfirmed(list, []) !== undefined).toBe(harm === 'consumers' || harm === 'state')
  expect(explainUnconfirmed(list, list.map(consequenceKey))).toBeUndefined()
})

it.each<[string, Upgrade]>([
  ['no change', {}],
  ['a shorter heartbeat', { graph: withSettings('deviation', { heartbeatMs: 120_000 }) }],
  ['a new guard', { graph: bounded }],
  ['a renamed guard', { was: bounded, graph: withBrick('bound', { min: '100', max: '9000' }, 'other') }],
  ['a larger committee', { form: { n: 10 } }],
])('lists nothing for %s', (_name, upgrade) => expect(listOf(upgrade)).toEqual([]))

it('counts and shows every consequence, worst first', () => {
  const consequences = listOf({
    warnings: [{ code: 'over_limit', message: 'Too many requests.', remedy: '' }, lostState],
    feeds: feedBecomes(moved),
    form: { n: 4 },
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
  const named = [
    ...Object.entries(SENDER_SETTINGS),
    ...Object.entries(GUARD_SETTINGS).map(([id, keys]) => [id, Object.keys(keys)] as const),
  ]
  for (const [id, keys] of named)
    expect(Object.keys(newestBrick(catalogue, id)?.config.shape), id).toEqual(expect.arrayContaining([...keys]))
})
