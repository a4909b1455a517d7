import { renderToStaticMarkup } from 'react-dom/server'
import { zeroAddress } from 'viem'
import { expect, test } from 'vitest'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { encodeSs58 } from '@/bricks/kit/chains/ss58'
import { type DeploymentTerms, deploymentTermsSchema, emptyGraph, type SettlementPoint } from '@/engine/core'
import type { OfferedChain } from '../chain-terms'
import { type DeployForm, initialForm, readDestinations } from '../deploy-form'
import { TargetsSection } from '../sections/targets-section'
import { addressOfByte, formOf, LOCAL, localChain, runningTerms } from '../sheet.fixture'
import { listTermChanges } from '../term-changes'
import { SubstrateSection } from './substrate-section'
import { withPlaceholderController } from './substrate-terms'

const HUB = `polkadot:${'68'.repeat(16)}`
const ALICE = '0xd43593c715fdd31c61141abd04a99fd6822c8558854ccde39a5684e7a56da27d'
const ALICE_ON_HUB = '15oF4uVJwmo4TdGW7VfQxNLavjCXviqxT9S1MgbjMNHr6Sp5'
const BOB = `0x${'8e'.repeat(32)}` as const
const hub: OfferedChain = { id: HUB, name: 'Asset Hub', ss58Prefix: 0, isWritable: true }
const chains = [localChain, hub]
const targets = { write: [HUB, LOCAL].map((chain) => ({ chain, contract: 'feed' })) }
const read = (change: Partial<DeployForm>) => readDestinations(formOf({ targets, ...change }), { chains })
const callOf = (node: string, name: string): SettlementPoint => ({ slot: 0, node, interface: name, call: { chain: HUB, name } })

test('one brick writes to both families, and the signing account is the default controller', () => {
  expect(read({ signer: ALICE })).toEqual({
    ok: true,
    terms: { targets, chains: { [HUB]: { controller: ALICE }, [LOCAL]: { controller: zeroAddress } } },
  })
})

test('a typed controller may have any prefix, and replaces the default', () => {
  expect(read({ signer: ALICE, controllers: { [HUB]: ` ${encodeSs58(BOB, 2)} ` } })).toMatchObject({
    terms: { chains: { [HUB]: { controller: BOB } } },
  })
})

test.each([
  ['a 20-byte signer', { signer: addressOfByte(1) }, 'Enter the controller on Asset Hub.'],
  ['an emptied field', { signer: ALICE, controllers: { [HUB]: '' } }, 'Enter the controller on Asset Hub.'],
  ['a wrong letter', { controllers: { [HUB]: ALICE_ON_HUB.replace('F', 'G') } }, 'not a valid SS58 address'],
  ['the zero account', { controllers: { [HUB]: encodeSs58(`0x${'00'.repeat(32)}`) } }, 'not a valid SS58 address'],
] as const)('%s gives no terms to sign, but can still be quoted', (_, change, missing) => {
  expect(read(change)).toEqual({ ok: false, missing: expect.stringContaining(missing) })
  expect(readDestinations(withPlaceholderController(formOf({ targets, ...change })), { chains }).ok).toBe(true)
})

test('calls target the chain that they are encoded for, and are signed sorted and once each', () => {
  const points = [callOf('a', 'System.remark'), callOf('b', 'Balances.transfer_keep_alive'), callOf('c', 'System.remark')]
  const terms = readDestinations({ ...initialForm(emptyGraph(), points, chains), signer: ALICE }, { chains })
  expect(terms).toMatchObject({
    terms: {
      targets: { a: [{ chain: HUB, contract: 'call' }] },
      chains: { [HUB]: { calls: ['Balances.transfer_keep_alive', 'System.remark'] } },
    },
  })
  expect(deploymentTermsSchema.safeParse({ ...runningTerms, ...(terms.ok && terms.terms) }).success).toBe(true)
})

test('a contract call never defaults to a Substrate chain', () => {
  expect(initialForm(emptyGraph(), [{ slot: 0, node: 'call', interface: 'f()' }], [hub, localChain]).targets).toEqual({
    call: [{ chain: LOCAL, contract: '' }],
  })
})

test('the first generation cannot write to a Substrate chain', () => {
  const context = { chains: [{ ...localChain, secondAnchor: null }, hub] }
  expect(readDestinations(formOf({ targets, signer: ALICE }), context)).toMatchObject({
    missing: expect.stringContaining('second generation'),
  })
})

test('an upgrade keeps the signed controller, and lists a new one as a change', () => {
  const running: DeploymentTerms = {
    ...runningTerms,
    targets: { write: [{ chain: HUB, contract: 'feed' }] },
    chains: { [HUB]: { controller: ALICE } },
  }
  const point = { slot: 0, node: 'write', interface: 'write', feed: { decimals: 8, description: '' } }
  const form = { ...initialForm(emptyGraph(), [point], chains, running), signer: BOB }
  expect(listTermChanges(running, form, chains)).toEqual([])
  expect(listTermChanges(running, { ...form, controllers: { [HUB]: encodeSs58(BOB) } }, chains)).toMatchObject([
    { text: `Controller on Asset Hub: ${ALICE_ON_HUB} → ${encodeSs58(BOB, 0)}` },
  ])
})

test('the sheet shows the default controller, and warns of the quorum and of a throwaway key', () => {
  const html = renderToStaticMarkup(
    <SubstrateSection form={formOf({ targets, signer: ALICE })} change={() => {}} chains={chains} isThrowaway />,
  )
  expect(html).toContain(`value="${ALICE_ON_HUB}"`)
  expect(html).toContain('Any 5 members of the committee together can spend everything')
  expect(html).toContain('This is a throwaway key')
})

test('a call’s target has no contract field, and no other chain can be added', () => {
  const settlements = [callOf('pay', 'Balances.transfer_keep_alive')]
  const props = { settlements, chains, change: () => {}, quote: undefined, problem: undefined, isQuoted: false }
  const html = renderToStaticMarkup(
    <TooltipProvider>
      <TargetsSection graph={emptyGraph()} {...props} form={initialForm(emptyGraph(), settlements, chains)} />
    </TooltipProvider>,
  )
  expect(html).toContain('Balances.transfer_keep_alive')
  expect(html).not.toMatch(/<input|Add a chain/)
})
