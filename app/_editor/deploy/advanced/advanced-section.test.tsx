import { renderToStaticMarkup } from 'react-dom/server'
import { expect, it } from 'vitest'
import type { Quote } from '@/app/_schemas'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import type { OfferedChain } from '../chain-terms'
import type { DeployForm, FormContext } from '../deploy-form'
import { addressOfByte, formOf, LOCAL, localChain, runningTerms } from '../sheet.fixture'
import { AdvancedSection } from './advanced-section'
import { needsAttention, splitChainSettings } from './fold'

const local: OfferedChain = { ...localChain, local: true }
const base: OfferedChain = { ...localChain, id: 'eip155:8453', name: 'Base', local: false }
const localHub: OfferedChain = { id: `polkadot:${'11'.repeat(16)}`, name: 'Local hub', local: true }
const hub: OfferedChain = { id: `polkadot:${'68'.repeat(16)}`, name: 'Asset Hub', local: false }
const chains = [local, base, localHub, hub]
const committee = { n: 7, f: 2, q: 5, eligible: 17_005, rosterSize: 23_000 }
const emptyQuote = { owner: null, operators: [], warnings: [], hosts: [], costs: [], substrateCosts: [], othersPha: 0, bundleId: 'b' }
const quoteOf = (change: object = {}) => ({ ...emptyQuote, committee, reach: { unplaced: [], regions: [] }, ...change }) as unknown as Quote
const settlements = [{ slot: 0, node: 'write', interface: 'write', feed: { decimals: 8, description: '' } }]
const render = (form: Partial<DeployForm>, quote = quoteOf()) =>
  renderToStaticMarkup(
    <TooltipProvider>
      <AdvancedSection form={formOf(form)} change={() => {}} quote={quote} context={{ chains }} settlements={settlements} revision={1} />
    </TooltipProvider>,
  )

it('is folded while its settings are valid, and summarizes them', () => {
  const html = render({ n: 4, stake: '5', regions: ['Asia'] })
  expect(html).toMatch(/aria-expanded="false".*4 workers · Asia · stake of 5 test PHA/)
  expect(html).not.toContain('<input')
})

it('names the confidence in its summary only if it is not the default', () => {
  expect(render({ minConfidence: 5 })).toContain('confidence levels 1 to 5')
  expect(render({ minConfidence: 3 })).not.toContain('confidence')
})

it('cannot be folded over an error, and holds the settings that are not in view', () => {
  const html = render({ stake: '1001' }, quoteOf({ owner: { balancePha: 999, stakedPha: 0, known: true } }))
  expect(html).toMatch(/aria-expanded="true" aria-disabled="true".*needs attention/)
  expect(html).toMatch(/Controller on Local chain.*Take over an existing feed.*Committee.*Regions.*The stake exceeds your balance.*Bundle/)
})

const onLocalHub = { write: [{ chain: localHub.id, contract: 'feed' }] }
it.each<[string, Partial<DeployForm>, object?]>([
  ['an invalid stake', { stake: 'much' }],
  ['too few workers', {}, { committee: { ...committee, eligible: 6 } }],
  ['an invalid controller', { chains: { [LOCAL]: { controller: '0x1', keepsAll: true } } }],
  ['a warning about the history', {}, { warnings: [{ code: 'short_history', chain: LOCAL }] }],
  ['a state that goes back', { state: 'empty' }],
  ['a Substrate controller that the account cannot be', { targets: onLocalHub, signer: addressOfByte(1) }],
])('needs attention for %s', (_, form, quote) => {
  expect(needsAttention(formOf(form), quoteOf(quote), { chains, running: runningTerms })).toBe(true)
})

it('needs no attention for a Substrate controller before an account is chosen, or for a warning that is in view', () => {
  expect(needsAttention(formOf({ targets: onLocalHub }), quoteOf(), { chains })).toBe(false)
  const onBase = formOf({ targets: { write: [{ chain: base.id, contract: 'feed' }] } })
  expect(needsAttention(onBase, quoteOf({ warnings: [{ code: 'no_controller', chain: base.id }] }), { chains })).toBe(false)
})

it('brings permanent choices forward on chains that are not local, and for operators, unless they have been made', () => {
  const forward = (form: Partial<DeployForm>, running?: FormContext['running']) =>
    splitChainSettings(formOf(form), { chains, running }).forward.map(({ name }) => name)
  expect(forward({})).toEqual(['Base', 'Asset Hub'])
  expect(forward({ runBy: 'operators' })).toEqual(['Local chain', 'Base', 'Asset Hub'])
  expect(forward({ runBy: 'operators' }, runningTerms)).toEqual(['Base', 'Asset Hub'])
})
