import { expect, test } from 'vitest'
import { createRootFinder } from './symptoms'

const MINUTE = 60_000
const at = (minute: number) => ({ sinceMs: minute * MINUTE })
const problem = (cause: string, more = {}) => ({ cause, subject: cause, message: '', ...at(10), ...more })
const runs = (code: string, more = {}) => problem('runs_failing', { code, ...more })
const onRead = (cause: string) => problem(cause, { chain: 'read' })
const onOther = (cause: string, more = {}) => problem(cause, { chain: 'other', ...more })
const rootsOf = (...problems) => problems.map(createRootFinder(problems, { readChains: ['read'], lastRead: { atMs: 9 * MINUTE } }))

test.each([
  ['a stopped engine and overdue runs', problem('engine_down'), problem('run_overdue')],
  ['a hold and offline operators', problem('restore_unconfirmed'), problem('operators_offline')],
  ['an empty relayer and a late write on its chain', onOther('relayer_unfunded'), onOther('write_late', at(60))],
  ['an empty relayer and expired reports', onOther('relayer_unfunded'), runs('settlement_expired')],
  ['a missing grant and reverted calls', problem('safe_not_granted'), runs('safe_not_granted')],
  ['a chain and earlier runs that name a chain’s fault', onOther('chain_down'), runs('chain_unreachable', at(0))],
  ['a chain and later runs that read it', onRead('chain_down'), runs('rpc_error', at(60))],
  ['a chain and runs that read it and failed just before', onRead('chain_down'), runs('rpc_error', at(9))],
  ['a chain and runs that failed in no brick', onOther('chain_down'), runs('no_quorum', { isOutsideBricks: true })],
  ['offline operators and refused runs', problem('operators_offline'), runs('no_quorum')],
  ['a chain that is read and a source that went with it', onRead('chain_down'), problem('source_gone')],
  ['a chain and a check on it', onRead('chain_down'), onRead('check_failed')],
  ['a moved feed and its failures', problem('feed_not_moved', { feeds: ['a'] }), problem('feeds_failing', { subject: 'a' })],
  ['refused runs and a source that went later', runs('http_server'), problem('source_gone', at(60))],
  ['a failing feed and a source that went with it', problem('feeds_failing'), problem('source_gone')],
  ['an open item and the failed message that opened it', problem('open_items'), runs('effect_failed', at(11))],
  ['failed runs and a delay that began right after them', runs('http_server', { failedMs: 20 * MINUTE }), problem('read_late', at(21))],
])('%s share a card', (_, cause, symptom) => {
  expect(rootsOf(cause, symptom)).toEqual([cause, cause])
})

test.each([
  ['an empty relayer and a late write on another chain', onRead('relayer_unfunded'), onOther('write_late')],
  ['an empty relayer and a broken source', onRead('relayer_unfunded'), runs('http_server')],
  ['an empty relayer and reverted calls', onRead('relayer_unfunded'), runs('delivery_reverted')],
  ['a chain and failed messages', onRead('chain_down'), runs('effect_failed')],
  ['a chain and open items', onRead('chain_down'), problem('open_items')],
  ['a chain and runs that do not read it', onOther('chain_down'), runs('http_server')],
  ['a chain and runs that failed two minutes before', onRead('chain_down'), runs('http_server', at(8))],
  ['a chain that is not read and a lost source', onOther('chain_down'), problem('source_gone')],
  ['a chain and a feed that failed long before', onRead('chain_down'), problem('feeds_failing', at(0))],
  ['a chain and a check that needs none', onRead('chain_down'), problem('check_failed')],
  ['a moved feed and another that fails', problem('feed_not_moved', { feeds: ['a'] }), problem('feeds_failing', { subject: 'b' })],
  [
    'a moved feed and a late write of more feeds',
    problem('feed_not_moved', { feeds: ['a'] }),
    problem('write_late', { feeds: ['a', 'b'] }),
  ],
  ['reverted runs and a lost source', runs('delivery_reverted'), problem('source_gone')],
  ['a failing feed and a source that went later', problem('feeds_failing'), problem('source_gone', at(60))],
  ['failed runs and a feed that failed before', runs('http_server'), problem('feeds_failing', at(0))],
  [
    'failed runs and a delay that began two minutes after them',
    runs('http_server', { failedMs: 20 * MINUTE }),
    problem('read_late', at(22)),
  ],
  ['an old open item and new failures', problem('open_items'), runs('effect_failed', at(60))],
  ['an old cancelled transaction and a new delay', problem('transaction_cancelled'), problem('write_late', at(60))],
  ['failed messages and a later delay', runs('effect_failed'), problem('write_late', at(60))],
  ['a missing grant and a late feed', problem('safe_not_granted', { feeds: ['pay'] }), problem('write_late', { feeds: ['a'] })],
  ['a chain and runs that read their sources without it', problem('chain_down', { chain: 'read', ...at(8) }), runs('http_server', at(60))],
  ['a chain that stalled long ago and new failures', onRead('read_chain_stalled'), runs('http_server', at(60))],
  ['a retried message and a run that got stuck later', problem('effect_retrying'), problem('run_stuck', at(60))],
])('%s have a card each', (_, first, second) => {
  expect(rootsOf(first, second)).toEqual([first, second])
})

test('a symptom’s symptom goes to the first cause, unless that is on another chain', () => {
  const [relayer, failed] = [onRead('relayer_unfunded'), runs('settlement_expired')]
  expect(rootsOf(relayer, failed, problem('feeds_failing'))).toEqual([relayer, relayer, relayer])
  const late = onOther('write_late')
  expect(rootsOf(relayer, failed, late)).toEqual([relayer, relayer, late])
})

test('unrelated problems with one subject share the card of the more urgent', () => {
  const first = problem('read_late', { subject: '' })
  expect(rootsOf(first, problem('write_overdue', { subject: '' }))).toEqual([first, first])
})
