import { expect, test } from 'vitest'
import { judgeResponse } from './judge-response'

test.each([
  ['eth_call', '0x00', 'final'],
  ['eth_call', '0x', 'provisional'],
  ['eth_getCode', '0x', 'provisional'],
  ['eth_call', null, 'invalid'],
  ['eth_call', 'busy', 'invalid'],
  ['eth_getBalance', '0x0', 'final'],
  ['eth_getBalance', '0x', 'invalid'],
  ['eth_getTransactionCount', 7, 'invalid'],
  ['eth_getLogs', [], 'final'],
  ['eth_getLogs', null, 'invalid'],
  ['eth_getBlockByHash', { number: '0x1' }, 'final'],
  ['eth_getBlockByHash', {}, 'invalid'],
  ['eth_getTransactionReceipt', { blockHash: '0x1' }, 'final'],
  ['eth_getTransactionReceipt', null, 'provisional'],
  ['eth_getTransactionReceipt', '0x', 'invalid'],
  ['eth_feeHistory', {}, 'final'],
])('for %s, the result %j is %s', (method, result, kind) => expect(judgeResponse({ method }, { result }).kind).toBe(kind))

test('a missing block may still come, whereas a missing transaction says nothing about blocks', () => {
  const methods = ['eth_getBlockByNumber', 'eth_getTransactionByHash']
  expect(methods.map((method) => judgeResponse({ method }, { result: null }).lacksBlock)).toEqual([true, undefined])
})

const lacking = { kind: 'refused', lacksBlock: true, fault: { problem: 'lacked a block', kind: 'minor' } }

test.each([
  ['eth_call', 3, 'header not found', { kind: 'final' }],
  ['eth_call', -32_000, 'execution reverted: block not found', { kind: 'final' }],
  ['eth_call', -32_000, 'missing trie node', { kind: 'pruned' }],
  ['eth_call', -32_005, 'slow down', { kind: 'limited', fault: { problem: 'reported a rate limit' } }],
  ['eth_call', -32_000, 'header not found', lacking],
  ['eth_call', -32_000, 'upstream failed', { kind: 'refused', fault: { problem: 'refused eth_call', kind: 'minor' } }],
  ['eth_getLogs', -32_000, 'range extends beyond current head', lacking],
  ['eth_getLogs', -32_000, 'unknown block', { kind: 'refused' }],
])('for %s, the error %i “%s” is %j', (method, code, message, judgement) => {
  expect(judgeResponse({ method }, { error: { code, message } })).toEqual(judgement)
})
