import { readdirSync, readFileSync } from 'node:fs'
import path from 'node:path'
import { parseArgs } from 'node:util'
import { zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { initialForm, readTerms } from '@/app/_editor/deploy/deploy-form'
import { bricks } from '../../../bricks'
import type { DeploymentTerms } from '../../protocol/deploy/act'
import { deploymentIdOf } from '../../protocol/deploy/deployment-id'
import { OWNER, signAct } from '../../runtime/member/task.fixture'
import { makeBundle } from '../../workflow/bundle/make-bundle'
import { catalogueOf } from '../../workflow/compile/catalogue'
import { compile } from '../../workflow/compile/compile'
import { pack } from '../../workflow/graph/custom/custom.fixture'
import { type Graph, graphSchema } from '../../workflow/graph/graph'
import { buildTerms, type TermsInput } from './build-terms'
import { loadCallGas } from './call-gas'
import { formatChange, listChanges } from './list-changes'
import { readRename, readTermsOverrides, TERMS_OPTIONS } from './options'
import { planDeployment, suggestGroups } from './plan-deployment'

const LOCAL = 'eip155:31337'
const ADDRESS = `0x${'11'.repeat(20)}` as const
const owner = `0x${'22'.repeat(32)}` as const
const local = { id: LOCAL, name: 'Local', state: 'up', secondAnchor: ADDRESS, deliveryMultiplier: 2 } as const
const catalogue = catalogueOf(bricks)
const templates = path.resolve(import.meta.dirname, '../../../public/templates')

function load(file: string) {
  const graph: Graph = graphSchema.parse(JSON.parse(readFileSync(path.join(templates, file), 'utf8')))
  const { compiled } = compile(graph, catalogue)
  if (!compiled) throw new Error(`${file} does not compile.`)
  return { graph, bundle: makeBundle(compiled), settlements: compiled.settlements }
}

const feed = load('eth-usd-feed.json')
const node = feed.settlements[0]?.node ?? ''

function termsFor(args: string[], input: Partial<TermsInput> = {}): DeploymentTerms {
  const choices = readTermsOverrides(parseArgs({ args, options: TERMS_OPTIONS }).values)
  return buildTerms({ ...feed, owner, choices, running: undefined, chains: [local], ...input })
}

test('every template gets the terms that the deploy sheet would sign with the short history and no group', () => {
  for (const file of readdirSync(templates).filter((name) => name.endsWith('.json'))) {
    const { graph, bundle, settlements } = load(file)
    const named = Object.values(graph.meta.targets).flatMap((targets) => targets.map(({ chain }) => chain))
    const chains = [local, ...named.map((id) => ({ ...local, id }))]
    const short = Object.fromEntries(chains.map(({ id }) => [id, { controller: '', keepsAll: false, group: false }]))
    const form = { ...initialForm(graph, settlements, chains), chains: short, signer: owner }
    const sheet = readTerms(form, { chains }, { bundleId: bundle.id })
    if (sheet.ok) expect(termsFor([], { graph, bundle, chains }), file).toEqual(sheet.terms)
    else expect(() => termsFor([], { graph, bundle, chains }), file).toThrow()
  }
})

test('calls from a Safe get their target from the workflow', () => {
  const { graph, bundle } = load('pay-list.json')
  expect(termsFor([], { graph, bundle })).toMatchObject({ targets: { pay: [{ chain: LOCAL, contract: 'safe' }] }, chains: { [LOCAL]: {} } })
  expect(() => termsFor(['--target', `pay=${LOCAL}/${ADDRESS}`], { graph, bundle })).toThrow('follows from the workflow’s settings')
})

test('an upgrade of bricks keeps the signed targets and gas multiplier, unless the command line sets them', () => {
  const { graph, bundle, settlements } = load('upkeep.json')
  const [{ node: call }] = settlements
  const signed = termsFor(['--target', `${call}=${LOCAL}/0x${'33'.repeat(20)}`, '--gas-multiplier', `${LOCAL}=1`], { graph, bundle })
  const inFile = { ...graph, meta: { ...graph.meta, targets: { [call]: [{ chain: LOCAL, contract: ADDRESS }] } } }
  const input = { graph: inFile, bundle, running: { ...signed, bundleId: 'earlier' }, keepsTerms: true }
  expect(termsFor([], input)).toEqual(signed)
  expect(termsFor(['--target', `${call}=${LOCAL}/${ADDRESS}`], input).targets).toEqual(inFile.meta.targets)
  expect(termsFor([], { ...input, keepsTerms: false }).targets).toEqual(inFile.meta.targets)
  expect(() => termsFor([], { ...input, running: { ...signed, targets: {} } })).toThrow('has no contract')
})

test('an upgrade keeps the terms that are left out, except stateFrom', () => {
  const terms = termsFor([
    '--operator',
    `Ada=${ADDRESS}`,
    '--stake',
    '5',
    '--controller',
    `${LOCAL}=${ADDRESS}`,
    '--history',
    `${LOCAL}=full`,
  ])
  expect(terms.chains).toEqual({ [LOCAL]: { controller: ADDRESS, keepsAll: true } })
  const running = { ...terms, stateFrom: 0 }
  expect(termsFor([], { running })).toEqual(terms)
  const version = { name: 'Feed', bundle: feed.bundle }
  expect(listChanges({ ...version, terms: running }, { ...version, terms })).toEqual([])
  const next = termsFor(['--controller', `${LOCAL}=none`], { running })
  expect(listChanges({ ...version, terms }, { ...version, terms: next }).map(formatChange)).toEqual([
    `~ term       controller on ${LOCAL}: ${ADDRESS} → none`,
  ])
  expect(() => termsFor(['--committee', '4'], { running })).toThrow('cannot go back')
})

test('--group signs a group with the chain’s multiplier, and an upgrade keeps it', () => {
  const running = termsFor(['--group', `${LOCAL}=on`])
  expect(running.chains).toEqual({ [LOCAL]: { controller: zeroAddress, group: true, deliveryMultiplier: 2 } })
  expect(termsFor([], { running })).toEqual(running)
  const version = { name: 'Feed', bundle: feed.bundle }
  const terms = termsFor(['--group', `${LOCAL}=off`], { running })
  expect(listChanges({ ...version, terms: running }, { ...version, terms }).map(formatChange)).toEqual([
    `- term       feed group on ${LOCAL}: on`,
  ])
  expect(() => termsFor(['--group', `${LOCAL}=on`, '--target', `${node}=${LOCAL}/${ADDRESS}`])).toThrow('writes no feed')
})

test('a group is suggested only where it saves gas, and the command line has not decided', () => {
  const costs = [21_000, 103_000, 21_000].map((groupedGas, at) => ({
    chain: `eip155:${at}`,
    grouping: { groupedGas, separateGas: 73_500, transactions: 1 },
  }))
  expect(suggestGroups(costs, { group: new Map([['eip155:2', false]]) })).toEqual([expect.stringContaining('--group eip155:0=on')])
  const choices = { dueTogether: 1.2, valuesPerYear: null, isGroupCheaper: false, options: [] }
  expect(
    suggestGroups(
      costs.map((cost) => ({ ...cost, choices })),
      { group: new Map() },
    ),
  ).toEqual([])
})

test('a custom brick’s id sets the chain of all its feeds, and a pair that is added later gets that chain', () => {
  const table = load('price-feeds-demo.json')
  const terms = termsFor(['--target', 'feeds=eip155:1'], table)
  expect(Object.values(terms.targets)).toEqual(Array(20).fill([{ chain: 'eip155:1', contract: 'feed' }]))
  const running = { ...terms, targets: Object.fromEntries(Object.entries(terms.targets).slice(1)) }
  expect(termsFor([], { ...table, running })).toEqual(terms)
  expect(() => termsFor(['--target', `feeds=eip155:1/${ADDRESS}`], table)).toThrow('takes only a chain')
})

test('the server’s list of chains never chooses a target', () => {
  const graph = { ...feed.graph, meta: { ...feed.graph.meta, targets: {} } }
  const chains = [{ ...local, id: 'eip155:1' }]
  expect(() => termsFor([], { graph, chains })).toThrow('has no chain')
  expect(termsFor(['--target', `${node}=eip155:1/feed:${ADDRESS}`], { graph, chains }).targets).toEqual({
    [node]: [{ chain: 'eip155:1', contract: ADDRESS, feed: true }],
  })
})

test('a target inside a custom brick is signed under the expanded id', () => {
  const targets = { [node]: [{ chain: 'eip155:1', contract: 'feed' }] }
  const { graph } = pack({ ...feed.graph, meta: { ...feed.graph.meta, targets } }, [node])
  expect(graph.nodes.map(({ brick }) => brick)).not.toContain('feed-write')
  expect(termsFor([], { graph }).targets).toEqual(targets)
})

test('the first generation is used only where a chain is known to lack the second', () => {
  const chains = [{ ...local, secondAnchor: null }]
  const running = termsFor([], { chains })
  expect(running.chains).toBeUndefined()
  expect(termsFor([], { running })).toEqual(running)
  expect(() => termsFor(['--history', `${LOCAL}=full`], { chains })).toThrow('does not have')
  expect(() => termsFor(['--history', `${LOCAL}=full`], { running })).toThrow('an upgrade cannot change')
  expect(() => termsFor([], { chains: [{ ...local, secondAnchor: null, state: 'down' }] })).toThrow('is down')
})

test.each([
  ['--target', `nobody=${LOCAL}`],
  ['--target', `${node}=${LOCAL}/0x12`],
  ['--history', 'eip155:5=full'],
  ['--operator', `Ada=${zeroAddress}`],
  ['--stake', '0.5'],
  ['--group', 'eip155:5=on'],
  ['--group', `${LOCAL}=yes`],
])('%s %s is a usage error', (...args) => {
  expect(() => termsFor(args)).toThrow(expect.objectContaining({ name: 'UsageError' }))
})

test('an upgrade keeps the approvers, unless the command line changes or removes them', () => {
  const alice = '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY'
  const running = termsFor(['--approver', alice, '--approver', ADDRESS, '--approvals', '2'])
  expect(running.approvers).toEqual({ threshold: 2, keys: [ADDRESS, expect.stringMatching(/^0xd43593c7/)] })
  const changesOf = (args: string[]) =>
    listChanges({ name: '', ...feed, terms: running }, { name: '', ...feed, terms: termsFor(args, { running }) }).map(formatChange)
  expect(changesOf([])).toEqual([])
  expect(changesOf(['--approvals', '1'])).toEqual(['~ term       approvals: 2 of 2 → 1 of 2'])
  expect(changesOf(['--approver', 'none'])).toEqual([
    '- term       approvals: 2 of 2',
    `- term       approver ${ADDRESS}`,
    `- term       approver ${alice}`,
  ])
  expect(() => changesOf(['--approver', alice])).toThrow('from 1 to 1')
})

test.each([
  [['--approver', ADDRESS], 'with --approvals'],
  [['--approvals', '1'], 'needs approvers'],
  [['--approver', ADDRESS, '--approver', ADDRESS, '--approvals', '1'], 'twice'],
  [['--approver', 'none', '--approvals', '1'], 'cannot be combined'],
  [['--approver', owner, '--approvals', '1'], 'takes a Polkadot address'],
])('the approvers %j are refused', (args, message) => expect(() => termsFor(args)).toThrow(message))

test('new and changed calls get gas for Glamsterdam, and an unchanged workflow only if the owner asks', () => {
  const target = ['--target', `${node}=${LOCAL}/${ADDRESS}`]
  const earlier = { ...local, deliveryMultiplier: 1 }
  const chains = [{ ...earlier, forkGas: { callMultiplier: 5, groupMultiplier: 1, maxDeliveryGas: 15e6 } }]
  const multiplier = (running?: DeploymentTerms, ...args: string[]) =>
    termsFor([...target, ...args], { chains, running, callGas: { [node]: { gas: 200_000 } } }).chains?.[LOCAL]?.deliveryMultiplier
  const running = termsFor(target, { chains: [earlier] })
  expect([multiplier(), multiplier({ ...running, bundleId: 'other' }), multiplier(running)]).toEqual([5, 5, undefined])
  expect(multiplier(running, '--gas-multiplier', `${LOCAL}=4`)).toBe(4)
  expect(() => multiplier(running, '--gas-multiplier', 'eip155:5=4')).toThrow('not a target chain')
})

test('an unchanged group keeps its terms while its chain is down', () => {
  const forked = { ...local, deliveryMultiplier: 4 }
  const chains = [{ ...forked, forkGas: { callMultiplier: 5, groupMultiplier: 1, maxDeliveryGas: 15e6 } }]
  const args = ['--target', `${node}=${LOCAL}`, '--group', `${LOCAL}=on`]
  const running = termsFor(args, { chains })
  expect(termsFor(args, { running, chains: [{ ...forked, state: 'down' }] })).toEqual(running)
})

test.each(['once', 'once=once', 'once=__proto__', 'once=a b'])('--carry-state %s is refused', (text) => {
  expect(() => readRename(text)).toThrow('new id and its former id')
  expect(readRename('once=dedupe')).toEqual({ id: 'once', formerId: 'dedupe' })
})

test('the gas of calls is worked out for an answer, even if no chain asks for it', async () => {
  const settlements = [...feed.bundle.content.settlements, { ...feed.bundle.content.settlements[0], answer: {} }]
  expect(await loadCallGas({ bundle: feed.bundle, chains: [local] })).toBeUndefined()
  expect(await loadCallGas({ bundle: { content: { ...feed.bundle.content, settlements } }, chains: [local] })).toBeDefined()
})

/** Plans an upgrade of the feed that runs with `running`, on an installation whose quote has these fields. */
async function planUpgrade(running: DeploymentTerms, args: string[], fields = {}, graph = feed.graph) {
  const text = { version: 3, name: 'Feed', address: OWNER }
  const act = { action: 'deploy', instance: 'here', owner: OWNER, nonce: 1, expiryMs: 60_000, text, founders: [ADDRESS], terms: running }
  const id = deploymentIdOf(act)
  const deployment = { id, owner: OWNER, version: 1, versions: [{ n: 1, signed: signAct(act) }], bundle: feed.bundle.text }
  const quoted = { bundleId: feed.bundle.id, instance: 'here', owner: { balancePha: 1e6 }, stateVersion: 3, warnings: [], ...fields }
  const client = {
    getOwner: async () => ({ nextNonce: 2, nowMs: 0 }),
    getDeployment: async () => deployment,
    listChains: async () => ({ chains: [local] }),
    quote: async ({ body }) => (body.calls ? { ...quoted, warnings: [] } : quoted),
    dryRun: async () => ({ report: { slots: [] } }),
  }
  const choices = readTermsOverrides(parseArgs({ args, options: TERMS_OPTIONS }).values)
  const account = { owner: OWNER, address: OWNER }
  return planDeployment(client, { graph, bundle: feed.bundle, account, choices, renames: [], deploymentId: id })
}
const onNodes = ['--operator', `Ada=${ADDRESS}`]

test.each([
  [[], [], true, true],
  [[], [], false, undefined],
  [[], ['--state-from', 'empty'], true, undefined],
  [onNodes, [], true, undefined],
  [onNodes, ['--state-from', 'stored'], true, true],
])('an upgrade from %j with %j, whose quote carries state: %s, signs carriesState: %s', async (before, args, carriesState, signed) => {
  const { act } = await planUpgrade(termsFor(before), [...onNodes, '--stake', '5', ...args], { carriesState })
  expect(act.terms.carriesState).toBe(signed)
})

test('an upgrade checks its payment ids with a dry run, unless a request could change its source', async () => {
  const warnings = [{ code: 'safe_ids_unchecked', message: '', remedy: '' }]
  const post = { id: 'post', brick: 'http-fetch', version: 5, config: { method: 'POST' }, position: { x: 0, y: 0 } }
  const warningsOf = async (graph: Graph) => (await planUpgrade(termsFor([]), ['--stake', '5'], { warnings }, graph)).warnings
  expect(await warningsOf(feed.graph)).toEqual([])
  expect(await warningsOf({ ...feed.graph, nodes: [...feed.graph.nodes, post] })).toMatchObject(warnings)
})
