import { HttpRequestError, RpcRequestError, TimeoutError } from 'viem'
import { expect, test } from 'vitest'
import { hideNodeHosts } from '../../../protocol/record/hide-node-hosts'
import { isChainRateLimit } from '../../../protocol/settle/chain-rate-limit'
import { isChainTimeout } from '../../../protocol/settle/chain-timeout'
import { NotANode } from '../../json-rpc/network-errors'
import { toChainFault } from './rpc'

const url = 'https://key.node.invalid'
const faultOf = (error: unknown) => toChainFault({ name: 'Base', rpcUrls: ['http://other.invalid:8545', url] }, error)
const withStatus = (status: number) => new HttpRequestError({ url, status })
const withCode = (code: string) => new HttpRequestError({ url, cause: Object.assign(new Error('It failed.'), { code }) })
const refusal = (message: string) => new RpcRequestError({ url, body: {}, error: { code: -32_000, message } })

test.each([
  ['the client’s timeout', new TimeoutError({ url, body: {} }), { isTimeout: true }],
  ['a connection’s timeout', withCode('ETIMEDOUT'), { isTimeout: true }],
  ['undici’s timeout', withCode('UND_ERR_CONNECT_TIMEOUT'), { isTimeout: true }],
  ['a gateway’s timeout', withStatus(504), { isTimeout: true }],
  ['a backend’s timeout', refusal('client error: Request timeout'), { isTimeout: true }],
  ['a repeated timeout', new HttpRequestError({ url, cause: new NotANode('was slow', { isTimeout: true }) }), { isTimeout: true }],
  ['the status 429', withStatus(429), { isRateLimit: true }],
  ['that status in other words', new NotANode('is busy', { httpStatus: 429 }), { isRateLimit: true }],
  ['a node’s own rate limit', refusal('Too many requests'), { isRateLimit: true }],
  ['a bad gateway', withStatus(502), {}],
  ['a refused connection', withCode('ECONNREFUSED'), {}],
  ['a refusal that mentions a timeout', refusal('request timed out'), {}],
])('tells timeouts and rate limits from other failures: %s', (_, error, expected) => {
  const fault = faultOf(error)
  const found = { isTimeout: isChainTimeout(fault), isRateLimit: isChainRateLimit(fault) }
  expect(found).toEqual({ isTimeout: false, isRateLimit: false, ...expected })
})

test('a fault’s facts are no part of what is stored or signed', () => {
  expect(Object.keys(faultOf(withStatus(504)).toJSON())).toEqual(['code', 'message', 'remedy', 'retry'])
})

test('the hosts in a stored message are hidden after their nodes have been removed', () => {
  const { message } = faultOf(withStatus(502))
  expect(message).toContain('key.node.invalid')
  expect(hideNodeHosts(message, [])).not.toContain('.invalid')
})
