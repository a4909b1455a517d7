import { expect, test } from 'vitest'
import { deploymentWith, foldedCardsOf, render } from './deployment.fixture'
import { Notices } from './notices'
import { HandoverNotice } from './notices/handover-notice'

const show = (part: Parameters<typeof deploymentWith>[0]) => render(<Notices deployment={deploymentWith(part)} />)
const showHandover = (part: Parameters<typeof deploymentWith>[0]) => render(<HandoverNotice deployment={deploymentWith(part)} />)

test('an alert has a card only if it is about an unapproved action, or could not be sent', () => {
  const alert = { subject: '', code: 'feed_stopped', text: 'It happened.', remedy: '', sinceMs: 0, problem: null }
  const unsent = { ...alert, problem: 'hooks.example.com answered 404.' }
  expect(show({ notices: [alert] })).toBe('')
  expect(show({ notices: [{ ...alert, code: 'unapproved_action' }] })).toContain(alert.text)
  expect(foldedCardsOf(show({ notices: [unsent, unsent] }))).toEqual([`The alert could not be sent. ${unsent.problem}`])
})

test('an admin’s long reason is folded', () => {
  const reason = 'It costs too much. '.repeat(20)
  const html = show({ status: 'paused', operatorStop: { status: 'paused', reason, atMs: 0 } })
  expect(foldedCardsOf(html)[0]?.split(' ').length).toBeLessThanOrEqual(40)
  expect(html).toContain(reason)
})

test.each([null, { status: 'paused', reason: 'Too costly', atMs: 0 }])(
  'a paused deployment says that a resume may exceed its nodes’ limits (admin’s stop: %j)',
  (operatorStop) => {
    const runtimeWarnings = [{ code: 'node_request_limit', message: 'Nodes may reach their limit.', remedy: 'Run less often.' }]
    expect(show({ status: 'paused', operatorStop, runtimeWarnings })).toContain('Nodes may reach their limit. Run less often.')
  },
)

test('offline operators have no second card while a finding reports their outage', () => {
  const problems = [
    { code: 'node_owner_refused', message: 'Ada refuses the owner.', remedy: '' },
    { code: 'operator_not_ready', message: 'Ben and Cleo are offline.', remedy: '' },
  ]
  const recoveryOf = (...copies: string[]) => ({ needed: 3, nodes: copies.map((copy) => ({ copy })), problems })
  const recovery = recoveryOf('confirmed', 'confirmed', 'offline', 'offline')
  const findings = [{ cause: 'operators_offline' }]
  expect(show({ recovery })).toContain('would not survive')
  expect(show({ recovery, findings })).toBe('')
  expect(show({ recovery: recoveryOf('refused', 'refused', 'offline', 'offline'), findings })).toContain('Ada refuses the owner.')
})

test('a pending handover is not hidden in a tab', () => {
  expect(showHandover({ handovers: [{ state: 'pending' }] })).toMatch(/must keep running.*\?tab=settings/)
  expect(showHandover({ handovers: [{ state: 'current' }, { state: 'unknown' }] })).toBe('')
})

test('operators who are not on chain are a warning only once their registration is no longer under way', () => {
  const handovers = [{ state: 'unopened' }]
  expect(showHandover({ handovers, isRegistering: true })).toMatch(/bg-panel.*being registered.*No action is needed/)
  expect(showHandover({ handovers })).toMatch(/bg-warn-soft.*not on chain yet.*must be online/)
})

test('undeployed changes link to the upgrade, except for a viewer', () => {
  const workflow = { id: 'w1', revision: 2, ahead: true }
  expect(show({ workflow })).toContain('deploy=1')
  expect(show({ workflow, role: 'viewer' })).not.toContain('deploy=1')
})
