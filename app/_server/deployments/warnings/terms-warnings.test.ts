import { zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { contentOf } from '@/engine/analysis/consequences'
import { type ChainTerms, type DeploymentTerms, findBrick } from '@/engine/core'
import { draftText } from '@/engine/importers'
import { feedOf, oracle } from '@/engine/workflow/compile/feed-names/feeds.fixture'
import { catalogue } from '../../catalogue'
import { type ChainFacts, termsWarnings, type Version } from './terms-warnings'

const [LOCAL, BASE, HUB] = ['eip155:31337', 'eip155:8453', `polkadot:${'68'.repeat(16)}`]
const ACCOUNT = `0x${'11'.repeat(20)}` as const
const local: ChainFacts = { id: LOCAL, name: 'Local chain', local: true, secondAnchor: 'present' }
const base: ChainFacts = { id: BASE, name: 'Base', local: false, secondAnchor: 'present' }
const chains = [local, base, { id: HUB, name: 'Asset Hub', local: false }]

interface Options {
  /** The settings of the target chain, or null for the first generation. */
  settings?: ChainTerms | null
  contract?: string
  decimals?: number
  source?: [brick: string, version: number, config: object]
  committee?: DeploymentTerms['committee']
}

function versionOn(chain: string, options: Options = {}): Version {
  const {
    settings = { controller: ACCOUNT, keepsAll: true },
    contract = 'feed',
    decimals = 8,
    source,
    committee = { n: 7, minConfidence: 3 },
  } = options
  const brick = source && findBrick(catalogue, source[0], source[1])
  const steps = brick
    ? [{ id: 'api', kind: brick.kind, brick: brick.id, version: brick.version, config: brick.config.parse(source[2]) }]
    : []
  return {
    content: { plan: { steps }, settlements: [{ node: 'write', feed: { decimals, description: 'XAU/USD' } }] } as Version['content'],
    terms: { targets: { write: [{ chain, contract }] }, committee, ...(settings && { chains: { [chain]: settings } }) },
  }
}
const codesOf = (next: Version, running?: Version, facts = chains) =>
  termsWarnings(next, running, facts).map(({ code, needsConfirmation }) => (needsConfirmation ? `${code}!` : code))

test.each<NonNullable<Options['source']>>([
  ['http-fetch', 3, {}],
  ['http-fetch', 3, { url: 'https://Market.Demo.Invalid:8443/kraken' }],
  ['graphql', 1, {}],
  ['storage-read', 1, {}],
  ['price-oracle', 3, { demo: true }],
  ['price-move', 1, { demo: true }],
  ['new-block', 1, { chain: LOCAL }],
])('%s@%i with %j is demo data for every chain but a local one, also in an upgrade', (...source) => {
  const next = versionOn(BASE, { source })
  expect([codesOf(next), codesOf(next, next), codesOf(versionOn(HUB, { source }))]).toEqual(Array(3).fill(['demo_data!']))
  expect(termsWarnings(next, undefined, chains)[0]?.message).toMatch(/writes to Base, but uses demo data: api reads/)
  expect(codesOf(versionOn(LOCAL, { source }))).toEqual([])
})

test('real sources, and a message to the demo host, are not demo data', () => {
  const sources: Options['source'][] = [
    ['http-fetch', 3, { url: 'https://example.com/market.demo.invalid' }],
    ['new-block', 1, { chain: BASE }],
    ['http-send', 1, { url: 'https://market.demo.invalid/hook' }],
  ]
  expect(sources.flatMap((source) => (source ? codesOf(versionOn(BASE, { source })) : []))).toEqual([])
})

test('a draft with an unconfirmed URL needs a confirmation when it first writes to a chain that is not local', () => {
  const draftOn = (chain: string, host = 'api.example.com'): Version => {
    const { graph } = draftText(`Every hour, write $.price from https://${host}/gold to a feed`, { catalogue, answers: {} })
    const content = graph && contentOf(graph)
    if (!content) throw new Error('The draft does not compile.')
    return { ...versionOn(chain), content }
  }
  const [onBase, onLocal] = [draftOn(BASE), draftOn(LOCAL)]
  for (const running of [undefined, onLocal, draftOn(BASE, 'other.example.com')])
    expect(codesOf(onBase, running)).toEqual(['unguarded_source!'])
  expect(termsWarnings(onBase, undefined, chains)[0]?.message).toMatch(/can reach Base\. .* from api\.example\.com\.$/)
  expect([codesOf(onLocal), codesOf(onBase, onBase)]).toEqual([[], []])
})

test('a missing controller and a short history are warned of where a feed or a router is created', () => {
  const settings = { controller: zeroAddress }
  const open = versionOn(BASE, { settings })
  expect(codesOf(open)).toEqual(['no_controller!', 'short_history'])
  expect(codesOf(versionOn(BASE, { settings, contract: 'requests' }))).toEqual(['no_controller!'])
  expect(codesOf(versionOn(BASE, { settings, contract: ACCOUNT }))).toEqual([])
  expect(codesOf(versionOn(HUB, { settings }))).toEqual([])
  expect(codesOf(versionOn(LOCAL, { settings }))).toEqual(['short_history'])
  const committee = { operators: [{ name: 'Ada', address: ACCOUNT }] }
  expect(codesOf(versionOn(LOCAL, { settings, committee }))).toEqual(['no_controller', 'short_history'])

  expect(codesOf(open, open)).toEqual([])
  for (const running of [versionOn(LOCAL, { settings }), versionOn(BASE), versionOn(BASE, { settings, decimals: 6 })])
    expect(codesOf(open, running)).toEqual(['no_controller!', 'short_history'])
})

test('the first generation is warned of with its cause, unless it creates no feed and was chosen', () => {
  const feed = versionOn(BASE, { settings: null })
  const call = versionOn(BASE, { settings: null, contract: ACCOUNT })
  const say = (next: Version, secondAnchor: NonNullable<ChainFacts['secondAnchor']>, running?: Version) =>
    termsWarnings(next, running, [{ ...base, secondAnchor }])
      .map(({ message, remedy }) => `${message} ${remedy}`)
      .join()
  expect(say(feed, 'missing')).toMatch(/missing on Base.*latestAnswer\(\).*revert.*Deploy second generation.*CREATE2 proxy/)
  expect(say(feed, 'unknown')).toMatch(/did not respond.*latestAnswer/)
  expect(say(feed, 'present')).toMatch(/latestAnswer.*add terms\.chains/)
  expect(say(feed, 'missing', call)).toMatch(/latestAnswer.*create a new deployment/)
  expect(say(call, 'missing')).toMatch(/missing on Base.*named operators/)
  expect([say(call, 'present'), say(feed, 'missing', feed)]).toEqual(['', ''])
})

test('a target on Polkadot Hub is called untested in both generations', () => {
  const hub = { ...base, id: 'eip155:420420419', name: 'Polkadot Hub', isRevive: true }
  expect(codesOf(versionOn(hub.id), undefined, [hub])).toEqual(['untested_chain'])
  expect(codesOf(versionOn(hub.id, { settings: null }), undefined, [hub])).toEqual(['untested_chain', 'first_generation'])
  expect(codesOf(versionOn(BASE), undefined, [base, hub])).toEqual([])
})

test('a group on pallet-revive is warned about in every version', () => {
  const grouped = versionOn(BASE, { settings: { controller: ACCOUNT, keepsAll: true, group: true } })
  for (const running of [undefined, grouped])
    expect(codesOf(grouped, running, [{ ...base, isRevive: true }])).toEqual(['untested_chain', 'group_partial_writes'])
  expect(codesOf(grouped)).toEqual([])
})

test.each([
  ['chain-event', 2, { contract: ACCOUNT, event: 'Ordered(uint256 id)' }],
  ['request', 1, { consumers: [ACCOUNT] }],
])('the trigger %s on pallet-revive is pointed to the Substrate event, wherever the workflow writes', (brick, version, config) => {
  const next = versionOn(LOCAL, { source: [brick, version, { ...config, chain: BASE }] })
  Object.assign(next.content.plan.steps[0], { part: 'trigger' })
  expect(termsWarnings(next, undefined, [local, { ...base, isRevive: true }])).toMatchObject([
    { code: 'native_events_missed', remedy: expect.stringContaining('Revive.ContractEmitted') },
  ])
  expect(codesOf(next)).toEqual([])
})

test('a group of existing feeds is warned that nobody can freeze it', () => {
  const { content, terms } = versionOn(BASE, { settings: { controller: zeroAddress, group: true } })
  const targets = { write: [{ chain: BASE, contract: ACCOUNT, feed: true }] }
  const heir = { content, terms: { ...terms, targets } }
  expect([codesOf(heir), codesOf(heir, heir)]).toEqual([['no_controller!'], []])
})

test('a new group is warned of its settings, and a feed that joins a running group is not', () => {
  const grouped = versionOn(BASE, { settings: { controller: zeroAddress, group: true } })
  const targets = { ...grouped.terms.targets, added: [{ chain: BASE, contract: 'feed' }] }
  expect(codesOf(grouped, versionOn(BASE, { settings: { controller: zeroAddress } }))).toEqual(['no_controller!', 'short_history'])
  expect(termsWarnings(grouped, undefined, chains)[0]?.message).toContain('Nobody can freeze it')
  expect(codesOf({ ...grouped, terms: { ...grouped.terms, targets } }, grouped)).toEqual([])
})

test('approvers get a warning for simulated workers, and for a webhook with a shared secret', () => {
  const operators = { operators: [{ name: 'North', address: ACCOUNT }] }
  const codesOf = (options: Options, approvers = { threshold: 1, keys: [ACCOUNT] }) => {
    const { content, terms } = versionOn(LOCAL, options)
    const steps = content.plan.steps.map((step) => ({ ...step, part: 'trigger' }))
    const version = { content: { ...content, plan: { ...content.plan, steps } }, terms: { ...terms, approvers } }
    return termsWarnings(version, undefined, chains).map(({ code }) => code)
  }
  const source: Options['source'] = ['webhook', 1, {}]
  expect(codesOf({})).toEqual(['approvers_simulated'])
  expect(codesOf({ committee: operators })).toEqual([])
  expect(codesOf({ committee: operators, source })).toEqual(['approvers_shared_secret'])
  expect(codesOf({ source }, null)).toEqual([])
})

test('a feed whose name contradicts its value needs a confirmation, except on the local chain', () => {
  const content = contentOf(feedOf('TKN / USD', { a: oracle('TKN/ETH') }, 'a.price'))
  expect(codesOf({ ...versionOn(BASE), content })).toEqual(['feed_name_differs!'])
  expect(codesOf({ ...versionOn(LOCAL), content })).toEqual([])
})
