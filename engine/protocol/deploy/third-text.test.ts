import { expect, test } from 'vitest'
import { ownerActSchema } from './act'
import { checkChainTerms, checkGeneration } from './check-generation'
import { deploymentIdOf } from './deployment-id'
import { actMessage } from './message'
import { sampleAct } from './sample-act.fixture'

const address = (digit: string) => `0x${digit.repeat(40)}`
const text = { version: 3, name: 'ETH / USD', address: '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY' }
const operators = [
  { name: 'North', address: address('1') },
  { name: 'South Ltd.', address: address('2') },
]
const first = sampleAct()
const chains = {
  'eip155:1287': { controller: address('0'), deliveryMultiplier: 4 },
  'eip155:84532': { controller: address('c'), keepsAll: true },
}
const terms = { ...first.terms, committee: { operators }, chains }
const deploy = { ...first, text, founders: operators.map((one) => one.address), terms }
const upgrade = { ...first, text, action: 'upgrade', deployment: `0x${'ab'.repeat(16)}${'cd'.repeat(16)}`, terms }
const withTerms = (change, act = upgrade) => ({ ...act, terms: { ...act.terms, ...change } })
const messageOf = (act) => actMessage(ownerActSchema.parse(act))

test('the third text and the id of a second-generation deployment never change', () => {
  expect(messageOf(deploy)).toMatchInlineSnapshot(`
    "Phat Bricks: deploy a workflow
    Workflow: "ETH / USD"
    To: eip155:84532, a feed of its own
    To: eip155:1287 0x41F0c82a9E7d05b36C1aF4288dB0e95C07b3A6Ce
    Run by: 2 named operators, listed below
    Good until: 2026-11-22 14:45 UTC
    Account: 5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY

    Contracts: second generation
    Bundle:
    bafkreih4q2m7vd3ks5zn6wqkf2hxe7v4bocrt6g2yqj5lhd3mwv7zcx3ue
    Brick n6 writes to:
    eip155:84532, a feed of its own
    eip155:1287 0x41F0c82a9E7d05b36C1aF4288dB0e95C07b3A6Ce
    On eip155:1287:
    Nobody can move its feeds
    Its feeds store the last 16 rounds
    Calls get 4 times their gas limit
    On eip155:84532:
    Its feeds can be moved, after 2 days, by
    0xcccccccccccccccccccccccccccccccccccccccc
    Its feeds store every round
    Committee: 2 of 2 operators must agree
    Operator: "North"
    0x1111111111111111111111111111111111111111
    Operator: "South Ltd."
    0x2222222222222222222222222222222222222222
    Founders, who register the first committee:
    0x1111111111111111111111111111111111111111
    0x2222222222222222222222222222222222222222
    Stake: 1200 test PHA, refundable
    A report is valid for: 10 min
    Act number: 17
    Installation: phat-5f2a9c31"
  `)
  expect(deploymentIdOf(deploy)).toMatchInlineSnapshot(`"0xf2b56928a959fe2ed6b0d8933b5067679d8439ad075e7292e50acef8094a03fb"`)
})

test('every second-generation field changes the text', () => {
  const [feed, contract] = first.terms.targets.n6
  const onBase = (base) => withTerms({ chains: { ...chains, 'eip155:84532': base } })
  const simulated = withTerms({ committee: first.terms.committee }, deploy)
  const acts = [
    upgrade,
    deploy,
    simulated,
    { ...simulated, founders: [address('1')] },
    withTerms({ stateFrom: 0 }),
    withTerms({ stateFrom: 1 }),
    withTerms({ targets: { n6: [feed, { ...contract, feed: true }] } }),
    withTerms({ committee: { operators: operators.slice(1) } }),
    withTerms({ committee: { operators: [operators[0], { ...operators[1], name: 'East' }] } }),
    withTerms({ committee: { operators: [operators[0], { ...operators[1], address: address('3') }] } }),
    onBase({ controller: address('c') }),
    onBase({ controller: address('d'), keepsAll: true }),
    onBase({ controller: address('c'), keepsAll: true, deliveryMultiplier: 2 }),
  ]
  expect(new Set(acts.map(messageOf)).size).toBe(acts.length)
})

test.each([
  ['founders', { ...first, founders: [address('1')] }],
  ['chains', withTerms({ chains }, first)],
  ['operators', withTerms({ committee: { operators } }, first)],
  ['stateFrom', withTerms({ stateFrom: 0 }, first)],
  ['an existing feed', withTerms({ targets: { n6: [{ chain: 'eip155:1', contract: address('a'), feed: true }] } }, first)],
])('the first two texts, which do not show %s, cannot be signed for an act that has it', (_, act) => {
  expect(() => messageOf(act)).toThrow('Only text version 3')
  expect(() => messageOf({ ...act, text: { ...text, version: 2 } })).toThrow('Only text version 3')
})

test.each([
  ['founders that are not the operators', { ...deploy, founders: [address('9')] }, 'not the named operators'],
  ['one founder that is not an operator', { ...deploy, founders: [address('1'), address('9')] }, 'not the named operators'],
  ['only some operators as founders', { ...deploy, founders: [address('1')] }, 'not the named operators'],
  ['a founder besides the operators', { ...deploy, founders: [...deploy.founders, address('9')] }, 'not the named operators'],
  [
    'terms for as many other chains',
    withTerms({ chains: { 'eip155:1': chains['eip155:1287'], 'eip155:1287': chains['eip155:1287'] } }),
    'and no other',
  ],
  [
    'invalid terms for its last chain',
    withTerms({ chains: { ...chains, 'eip155:84532': { controller: first.owner } } }, deploy),
    'not an EVM address',
  ],
  ['no founders', { ...first, text, terms }, 'needs founders'],
  ['a target chain without terms', withTerms({ chains: {} }), 'one entry for each target chain'],
  ['no chains', { ...first, text }, 'one entry for each target chain'],
  ['unordered operators', withTerms({ committee: { operators: operators.toReversed() } }), 'ascending'],
  ['one operator twice', withTerms({ committee: { operators: [operators[0], operators[0]] } }), 'ascending'],
  ['a name with a line break', withTerms({ committee: { operators: [{ ...operators[0], name: 'A"\nB' }] } }), 'ASCII letters'],
])('a second-generation act with %s is rejected', (_, act, message) => {
  expect(() => messageOf(act)).toThrow(message)
})

const assetHub = 'polkadot:68d56f15f85d3136970ec16946040bc1'
const alice = '0xd43593c715fdd31c61141abd04a99fd6822c8558854ccde39a5684e7a56da27d'
const onAssetHub = (chainTerms) =>
  withTerms({ targets: { n6: [{ chain: assetHub, contract: 'call' }] }, chains: { [assetHub]: { controller: alice, ...chainTerms } } })

test('the lines for a Substrate chain name the controller and each call, and never change', () => {
  expect(messageOf(onAssetHub({ calls: ['Balances.transfer_keep_alive', 'PolkadotXcm.send'] }))).toContain(`${assetHub}, an extrinsic
On ${assetHub}:
A quorum can spend what its account holds
Its account can be recovered, after 2 days, by
5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY
May call: Balances.transfer_keep_alive
May call: PolkadotXcm.send
Committee:`)
  expect(messageOf(onAssetHub({}))).toContain('\nIt only writes feeds\n')
})

test.each([
  ['no controller', onAssetHub({ controller: `0x${'0'.repeat(64)}` }), /needs a controller/],
  ['an EVM controller', onAssetHub({ controller: address('c') }), /needs a controller/],
  ['a field that the text would not show', onAssetHub({ keepsAll: true }), /do not apply/],
  [
    'calls on an EVM chain',
    withTerms({ chains: { ...chains, 'eip155:1287': { controller: address('0'), calls: ['A.b'] } } }),
    /no extrinsics/,
  ],
  ['the first generation', { ...first, terms: { ...first.terms, targets: onAssetHub({}).terms.targets } }, /Only text version 3/],
])('terms of the two families are refused with %s', (_, act, reason) => {
  expect(() => checkGeneration(ownerActSchema.parse(act))).toThrow(reason)
})

test.each([
  ['text version 3 on a pause', { ...upgrade, action: 'pause', terms: undefined }, 'not for pause'],
  ['carriesState on a deployment', withTerms({ carriesState: true }, deploy), 'can carry it over'],
  ['carriesState with the empty state', withTerms({ carriesState: true, stateFrom: 0 }), 'can carry it over'],
  ['stateFrom on a deployment', withTerms({ stateFrom: 0 }, deploy), 'no state to go back to'],
  ['terms for a chain that is no target', withTerms({ chains: { ...chains, 'eip155:1': chains['eip155:1287'] } }), 'and no other'],
  [
    'an existing feed without an address',
    withTerms({ targets: { n6: first.terms.targets.n6.map((one) => ({ ...one, feed: true })) } }),
    'must name the address',
  ],
  [
    'a Substrate controller on an EVM chain',
    withTerms({ chains: { ...chains, 'eip155:1287': { controller: alice } } }),
    'not an EVM address',
  ],
  ['a gas multiplier on a Substrate chain', onAssetHub({ deliveryMultiplier: 2 }), 'do not apply'],
  ['another owner’s address', { ...upgrade, text: { ...text, address: address('a') } }, 'would name the account'],
  ['a line break in the installation', { ...upgrade, instance: 'phat\nStake: 1' }, 'not plain ASCII'],
  ['a line break in a brick’s id', withTerms({ targets: { 'n6\nn7': first.terms.targets.n6 } }), 'not the name of a brick'],
])('an act with %s has no text', (_, act, message) => {
  expect(() => messageOf(JSON.parse(JSON.stringify(act)))).toThrow(message)
})

test('one existing feed among several targets needs the third text', () => {
  const [feed, contract] = first.terms.targets.n6
  expect(() => messageOf(withTerms({ targets: { a: [feed], b: [feed, { ...contract, feed: true }] } }, first))).toThrow(
    'Only text version 3',
  )
})

test('the text of an upgrade never changes, in whichever order its bricks and chains come', () => {
  const [feed, contract] = first.terms.targets.n6
  const targets = {
    z: [feed],
    a: [
      { ...contract, feed: true },
      { chain: 'eip155:84532', contract: 'requests' },
    ],
  }
  const act = { ...withTerms({ targets, stateFrom: 3, committee: { operators: operators.slice(1) } }), text: { ...text, name: 'Börse' } }
  expect(messageOf(act)).toMatchInlineSnapshot(`
    "Phat Bricks: new version of a deployment
    Workflow, roughly: "Borse"
    To: 3 places, each named below
    Run by: 1 named operator, listed below
    Good until: 2026-11-22 14:45 UTC
    Account: 5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY

    Exact name: "B\\u{f6}rse"
    Deployment:
    0xabababababababababababababababab
    cdcdcdcdcdcdcdcdcdcdcdcdcdcdcdcd
    Contracts: second generation
    Bundle:
    bafkreih4q2m7vd3ks5zn6wqkf2hxe7v4bocrt6g2yqj5lhd3mwv7zcx3ue
    Brick a writes to:
    eip155:1287 0x41F0c82a9E7d05b36C1aF4288dB0e95C07b3A6Ce
    which is an existing feed
    eip155:84532, a router of its own
    Brick z writes to:
    eip155:84532, a feed of its own
    On eip155:1287:
    Nobody can move its feeds
    Its feeds store the last 16 rounds
    Calls get 4 times their gas limit
    On eip155:84532:
    Its feeds can be moved, after 2 days, by
    0xcccccccccccccccccccccccccccccccccccccccc
    Its feeds store every round
    Its router can be moved, after 2 days, by
    0xcccccccccccccccccccccccccccccccccccccccc
    Committee: 1 of 1 operators must agree
    Operator: "South Ltd."
    0x2222222222222222222222222222222222222222
    State: goes back to version 3
    Earlier actions may be repeated
    Stake: 1200 test PHA, refundable
    A report is valid for: 10 min
    Act number: 17
    Installation: phat-5f2a9c31"
  `)
  expect(messageOf(withTerms({ chains: Object.fromEntries(Object.entries(chains).toReversed()) }, act))).toBe(messageOf(act))
})

const fourOperators = withTerms({ committee: { operators: [...'1234'].map((digit) => ({ name: digit, address: address(digit) })) } })
test.each([
  ['State: taken over from the simulated workers', withTerms({ carriesState: true })],
  ['State: starts again from empty', withTerms({ stateFrom: 0 })],
  [
    'Nobody can move its router',
    withTerms({ targets: { n6: [first.terms.targets.n6[0], { chain: 'eip155:1287', contract: 'requests' }] } }),
  ],
  ['Run by: simulated workers', withTerms({ committee: first.terms.committee })],
  ['Committee: 7 workers, 5 must agree, 2 may lie', withTerms({ committee: first.terms.committee })],
  ['Committee: 3 of 4 operators must agree', fourOperators],
  ['Run by: 4 named operators, listed below', fourOperators],
])('the third text has the line “%s”', (line, act) => {
  expect(messageOf(act).split('\n')).toContain(line)
})

test('the text shows a feed group and who can freeze it, and a Substrate chain has none', () => {
  const withGroup = (controller: string) => withTerms({ chains: { ...chains, 'eip155:84532': { controller, group: true } } })
  const lines = 'Its feeds store the last 16 rounds\nA feed group writes its feeds together\n'
  expect(messageOf(withGroup(address('c')))).toContain(`${address('c')}\n${lines}The same account can freeze the group at once\n`)
  expect(messageOf(withGroup(address('0')))).toContain(`${lines}Nobody can freeze the group\n`)
  const substrate = { [`polkadot:${'1'.repeat(32)}`]: { controller: `0x${'1'.repeat(64)}`, group: true } }
  expect(() => checkChainTerms(substrate)).toThrow('has no feed groups')
})

test('a seal adds its name, hosts and whole hash to the third text, and no earlier text takes one', () => {
  const seal = { name: 'API_KEY', hosts: ['a.example', 'b.example:8443'], hash: `0x${'12'.repeat(16)}${'34'.repeat(16)}` }
  const lines = ['Secret sealed to the operators: API_KEY', 'Sent to: a.example', 'Sent to: b.example:8443', 'Hash of its ciphertexts:']
  const added = [...lines, `0x${'12'.repeat(16)}`, '34'.repeat(16)].join('\n')
  expect(messageOf(withTerms({ sealed: [seal] }))).toBe(messageOf(upgrade).replace('Stake:', `${added}\nStake:`))
  expect(() => messageOf(withTerms({ sealed: [seal] }, first))).toThrow('Only text version 3 shows sealed secrets.')
  for (const sealed of [[seal, seal], [{ ...seal, hosts: ['a.example\nSent to: b.example'] }]])
    expect(ownerActSchema.safeParse(withTerms({ sealed })).success).toBe(false)
})
