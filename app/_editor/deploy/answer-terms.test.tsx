import type { ReactNode } from 'react'
import { renderToStaticMarkup } from 'react-dom/server'
import { zeroAddress } from 'viem'
import { expect, it } from 'vitest'
import { TooltipProvider } from '@/app/_ui/overlays/tooltip'
import { type DeploymentTerms, emptyGraph, type SettlementPoint } from '@/engine/core'
import { type DeployForm, initialForm, readTargets, readTerms } from './deploy-form'
import { formatPermission } from './sections/change-section'
import { FeedSettingsSection } from './sections/feed-settings-section'
import { TargetsSection } from './sections/targets-section'
import { addressOfByte, LOCAL, localChain, runningTerms } from './sheet.fixture'

type Answer = NonNullable<SettlementPoint['answer']>

const ROUTER: Answer = { chain: LOCAL, protocol: 'functions', contract: 'requests' }
const OPERATOR: Answer = { chain: LOCAL, protocol: 'any-api', contract: addressOfByte(0x0b) }
const CONTROLLER = addressOfByte(0x11)
const chains = [localChain]
const { bundleId } = runningTerms
const withRouter: DeploymentTerms = {
  ...runningTerms,
  targets: { answer: [{ chain: LOCAL, contract: 'requests' }] },
  chains: { [LOCAL]: { controller: CONTROLLER } },
}

const pointOf = (answer: Answer): SettlementPoint => ({ slot: 0, node: 'answer', interface: 'answer(bytes32,bytes,bytes)', answer })
const formOf = (answer: Answer, running?: DeploymentTerms) => initialForm(emptyGraph(), [pointOf(answer)], chains, running)
const render = (node: ReactNode) => renderToStaticMarkup(<TooltipProvider>{node}</TooltipProvider>)
const settingsOf = (form: DeployForm, running?: DeploymentTerms) =>
  render(<FeedSettingsSection form={form} change={() => {}} quote={undefined} context={{ chains, running }} />)

it('signs the router as the only target, with the typed controller and an hour of validity', () => {
  const form = { ...formOf(ROUTER), chains: { [LOCAL]: { controller: CONTROLLER, keepsAll: false } } }
  expect(readTerms(form, { chains }, { bundleId })).toEqual({ ok: true, terms: { ...withRouter, validityMs: 3_600_000 } })
})

it('follows the trigger to another contract in an upgrade, and keeps the signed validity', () => {
  expect(formOf(OPERATOR, withRouter)).toMatchObject({
    targets: { answer: [{ chain: LOCAL, contract: OPERATOR.contract }] },
    validityMinutes: 10,
  })
})

it('needs the second generation', () => {
  const { chains: _, ...first } = runningTerms
  const missing = (text: string) => ({ ok: false, missing: expect.stringContaining(text) })
  expect(readTerms(formOf(ROUTER), { chains: [{ ...localChain, secondAnchor: null }] }, { bundleId })).toEqual(missing('Ask an admin'))
  expect(readTerms(formOf(ROUTER, first), { chains, running: first }, { bundleId })).toEqual(missing('Create a new deployment'))
})

it('does not take “requests” for the address of a Contract write', () => {
  const form = initialForm(emptyGraph(), [{ slot: 0, node: 'answer', interface: 'set(uint256)' }], chains, withRouter)
  expect(form.targets).toEqual({ answer: [{ chain: LOCAL, contract: '' }] })
  expect(readTargets({ ...form, targets: withRouter.targets })).toEqual({ ok: false, missing: 'Enter the contract address for answer.' })
})

it('asks for a router’s controller but no history, and locks it once the router is signed', () => {
  const fresh = settingsOf(formOf(ROUTER))
  expect(fresh).toContain('Without a controller the router ends with its committee')
  expect(fresh).not.toMatch(/History on|disabled=""/)
  expect(settingsOf(formOf(ROUTER, withRouter), withRouter)).toMatch(/<input[^>]+disabled=""/)
  expect(settingsOf(formOf(ROUTER, runningTerms), runningTerms)).not.toContain('disabled=""')
})

it('asks for no controller where the deployment creates no router', () => {
  expect(settingsOf(formOf(OPERATOR))).toBe('')
  expect(readTerms(formOf(OPERATOR), { chains }, { bundleId })).toMatchObject({
    terms: { chains: { [LOCAL]: { controller: zeroAddress } } },
  })
})

it.each([
  [ROUTER, /This deployment’s Functions router.*Connect to see the address/],
  [OPERATOR, new RegExp(`Any API Operator.*${OPERATOR.contract}`)],
])('shows the target of $protocol in words, without a choice', (answer, words) => {
  const shared = { change: () => {}, chains, quote: undefined, problem: undefined }
  const html = render(<TargetsSection graph={emptyGraph()} {...shared} form={formOf(answer)} settlements={[pointOf(answer)]} isQuoted />)
  expect(html).toMatch(words)
  expect(html).not.toMatch(/<input|<button/)
})

it('names the router among changed permissions', () => {
  expect(formatPermission({ kind: 'target', what: 'Local chain requests', state: 'added' })).toBe('Local chain (Functions router)')
})
