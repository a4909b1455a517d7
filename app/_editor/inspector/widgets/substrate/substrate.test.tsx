import * as Tooltip from 'radix-ui/tooltip'
import type { ComponentType } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { describe, expect, it } from 'vitest'
import type { Brick } from '@/bricks/kit'
import { LOCAL_SUBSTRATE_CHAIN } from '@/bricks/kit/chains/chain-id'
import { SUBSTRATE_CHAINS } from '@/bricks/kit/chains/substrate-chains'
import { assetHub, assetHubEntry } from '@/bricks/kit/substrate/asset-hub.fixture'
import { listEntries } from '@/bricks/kit/substrate/excerpt'
import { entryName } from '@/bricks/kit/substrate/excerpt-schema'
import substrateEvent from '@/bricks/substrate-event'
import substrateRead from '@/bricks/substrate-read'
import type { GraphNode } from '@/engine/core'
import { SYSTEM_ACCOUNT } from '../../../empty/system-account'
import { conflictValue } from '../../../save/conflict-labels'
import { formatPortValue } from '../../../show/values'
import { diffSettings } from '../../../versions/diff/diff-settings'
import { mergeValue } from '../../../versions/merge/three-way'
import { memberType } from '../../data/guess-type'
import { defaultsOf, formFields } from '../../schema-fields'
import type { WidgetProps } from '../widget'
import { AmountsWidget } from './amounts'
import { ArgumentsWidget } from './arguments'
import { EntryWidget } from './entry'
import { asJson, readEntrySettings, suggestAmounts, withEntry, withToken } from './entry-settings'
import { searchEntries } from './search-entries'
import { statusOf } from './use-substrate-chain'

const { polkadotAssetHub, kusama } = SUBSTRATE_CHAINS
const account = assetHubEntry('storage', 'System', 'Account')
const issuance = assetHubEntry('storage', 'Balances', 'TotalIssuance')
const DOT = { decimals: 10, unit: 'DOT' }
const ALICE = '0xd43593c715fdd31c61141abd04a99fd6822c8558854ccde39a5684e7a56da27d'

/** Renders a widget as it is before any reply from the server. */
function render(Widget: ComponentType<WidgetProps>, name: string, config: GraphNode['config'], brick: Brick = substrateRead): string {
  const field = formFields(brick).find((one) => one.name === name)
  if (!field) throw new Error(`${brick.id} has no setting ${name}.`)
  const node = { id: 'a', brick: brick.id, version: 1, config: { chain: polkadotAssetHub.id, ...config }, position: { x: 0, y: 0 } }
  return renderToStaticMarkup(
    <Tooltip.Provider>
      <Widget field={field} node={node} defaults={defaultsOf(brick)} value={config[name]} error={undefined} onChange={() => undefined} />
    </Tooltip.Provider>,
  )
}

describe('without a node, the form', () => {
  const entry = asJson(account)
  it('shows the stored entry, and never the example', () => {
    expect(render(EntryWidget, 'entry', { entry })).toContain('value="System.Account"')
    expect(render(EntryWidget, 'entry', {})).not.toContain('Timestamp.Now')
    expect(render(ArgumentsWidget, 'arguments', { entry: asJson(assetHubEntry('storage', 'Timestamp', 'Now')) })).toContain(
      'This entry takes none.',
    )
  })
  it('shows an account with the chain’s prefix', () => {
    const html = render(ArgumentsWidget, 'arguments', { entry, arguments: { key: '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY' } })
    expect(html).toContain('On Polkadot Asset Hub: 15oF4uVJwmo4TdGW7VfQxNLavjCXviqxT9S1MgbjMNHr6Sp5')
  })
  it('has a filter for each field of an event', () => {
    const html = render(ArgumentsWidget, 'arguments', { entry: asJson(assetHubEntry('event', 'Balances', 'Transfer')) }, substrateEvent)
    expect([...html.matchAll(/<label[^>]*>([^<]*)/g)].map(([, label]) => label)).toEqual(['From', 'To', 'Amount'])
  })
  it('offers the chain’s token for its own balances, but not for those of other assets', () => {
    expect(render(AmountsWidget, 'amounts', { entry })).toMatch(/Decimals of data_free.*Use DOT \(10 decimals\)/)
    expect(render(AmountsWidget, 'amounts', { entry: asJson(assetHubEntry('storage', 'Assets', 'Account')) })).not.toContain('Use DOT (')
    expect(render(AmountsWidget, 'amounts', { entry, amounts: { data_free: { ...DOT, decimals: 12 } } })).toContain('DOT has 10 decimals')
  })
  it('shows settings that cannot be read as empty', () => {
    expect(render(AmountsWidget, 'amounts', { entry: { kind: 'storage' }, amounts: 7 })).toContain('Choose an entry first.')
  })
})

it.each([
  ['', 'System.Account'],
  ['balance', 'System.Account'],
  ['system.account', 'System.Account'],
  ['total issuance', 'Balances.TotalIssuance'],
  ['transfer_allow_death', 'Balances.transfer_allow_death'],
  ['Now', 'Timestamp.Now'],
])('a search for “%s” lists %s first', (query, name) => {
  expect(searchEntries(listEntries(assetHub), query).map(entryName)[0]).toBe(name)
})

describe('amounts', () => {
  it('are suggested for balances, but not for flags', () => {
    expect(suggestAmounts(account, { data_free: DOT }, polkadotAssetHub.token).balances).toEqual({ data_reserved: DOT, data_frozen: DOT })
  })
  it('stay when the entry’s types are updated, and are cleared for another entry', () => {
    const settings = readEntrySettings({ entry: issuance, amounts: { value: DOT, gone: DOT } })
    expect(withEntry(settings, issuance).amounts).toEqual({ value: DOT })
    expect(withEntry(settings, assetHubEntry('storage', 'Timestamp', 'Now')).amounts).toEqual({})
  })
  it('in the chain’s token follow a change of chain', () => {
    const usdt = { decimals: 6, unit: 'USDT' }
    expect(withToken({ a: DOT, b: usdt }, polkadotAssetHub.token, kusama.token)).toEqual({ a: { decimals: 12, unit: 'KSM' }, b: usdt })
  })
})

it('tells a stopped local chain from one that is not added and from one whose node is down', () => {
  const list = { substrateChains: [{ id: kusama.id, problem: 'No reply.' }], localSubstrate: 'stopped' } as const
  expect([LOCAL_SUBSTRATE_CHAIN, polkadotAssetHub.id, kusama.id].map((id) => statusOf(id, list))).toEqual(['stopped', 'unknown', 'down'])
})

describe('an excerpt', () => {
  const [base, mine, theirs] = [account, issuance, assetHubEntry('storage', 'Timestamp', 'Now')].map((entry) => ({ entry: asJson(entry) }))
  it('is one change in a diff', () => expect(diffSettings(base, mine).map(({ path }) => path)).toEqual([['entry']]))
  it('is one conflict in a merge, shown by its name', () => {
    const paths: unknown[] = []
    const merged = mergeValue({ base, mine, theirs }, (_, path) => {
      paths.push(path)
      return 'theirs'
    })
    expect([merged, paths]).toEqual([theirs, [['entry']]])
    expect(conflictValue({ key: 'k', kind: 'setting', base, mine: mine?.entry, theirs }, 'mine', String)).toBe('Balances.TotalIssuance')
  })
  it('of System.Account in the guide is Asset Hub’s', () => expect(SYSTEM_ACCOUNT).toEqual(account))
})

it('shows an account as SS58, also inside a record, and other hex as it is', () => {
  const type = memberType('record{who:address(substrate)}', 'who', ALICE)
  expect([formatPortValue(ALICE, type, { prefix: 0 }), formatPortValue(ALICE, type), formatPortValue(ALICE, 'bytes(32)')]).toEqual([
    '15oF4u…Hr6Sp5',
    '5Grwva…GKutQY',
    '0xd43593…a27d',
  ])
})
