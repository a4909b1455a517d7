import { encodeFunctionData, parseAbi } from 'viem'
import { afterAll, expect, test } from 'vitest'
import { systemClock } from '../../adapters/clock/system-clock'
import { createHttp } from '../../adapters/http'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { workOf } from '../../protocol/settle/payload/work'
import { graphOf } from '../../workflow/compile/safe-calls.fixture'
import { dedupe, pay, rowGraph } from '../coordinator/queue.fixture'
import { chainWithLogs } from '../testing/delivery-logs.fixture'
import { feedGraph } from '../testing/installation.fixture'
import { CHAIN, openStoredDeployments, RECEIVER } from '../testing/stored-deployments.fixture'
import { previewNextCalls } from './preview-calls'

const { deploy, depsAt, addUnknownCalls } = await openStoredDeployments()
const source = await startLoopback((request, response) => response.end(request.url === '/price' ? '{"price": "7"}' : '{}'))
const http = createHttp({ clock: systemClock, allow: () => true })
afterAll(() => Promise.all([source.close(), http.close()]))

const out = ['contract-write@4', pay.config]
const payload = encodeFunctionData({ abi: parseAbi([`function ${pay.config.signature}`]), args: [7n] })
const twin = { work: workOf({ chain: CHAIN, receiver: RECEIVER, payload }) }

/** A workflow that pays the source’s price. */
function payPrice({ start = ['manual@1'], path = '/price', hasDedupe = true } = {}) {
  const fetch = ['http-fetch@1', { url: source.origin + path }]
  const nodes = { start, fetch, select: ['json-select@1', { path: '$.price', as: 'decimal' }], agree: ['median@1'], out }
  const wires = ['start.run > fetch.run', 'fetch.body > select.json', 'select.value > agree.value']
  return hasDedupe
    ? graphOf({ ...nodes, dedupe: ['dedupe@2'] }, [...wires, 'agree.value > dedupe.value', 'dedupe.value > out.value'])
    : graphOf(nodes, [...wires, 'agree.value > out.value'])
}

const PLAIN = /would be pay\(7\) to 0x\w+\.$/
const form = graphOf({ start: ['form@1', { fields: { value: 'decimal' } }], out }, ['start.value > out.value'])

test.each([
  ['a new call', payPrice(), [], PLAIN],
  ['a call that Dedupe has forgotten', payPrice(), [twin], /It will not be made again/],
  ['an equal call without state', payPrice({ hasDedupe: false }), [twin], /It will be made again/],
  ['a call whose twin has reverted', payPrice(), [{ ...twin, delivered: false }], PLAIN],
  ['a call whose twin is accounted for', payPrice(), [{ ...twin, status: 'matched' }], PLAIN],
  ['a run that only writes a feed', feedGraph(source.origin), [], /would make no call/],
  ['a run that fails', payPrice({ path: '/empty' }), [], /cannot be shown/],
  ['a form', form, [], /values that you enter/],
  ['a webhook without a message', rowGraph(dedupe, pay), [], /queue is empty/],
  ['a chain trigger without an event', payPrice({ start: ['new-block@2', { chain: CHAIN }] }), [], /queue is empty/],
])('the preview of %s', async (_, graph, unknown, sentence) => {
  const { id } = await deploy(graph)
  await addUnknownCalls(id, ...unknown)
  const settings = { ...chainWithLogs().settings, feedFactory: RECEIVER, gas: { deliveryMultiplier: 1 } }
  const deps = depsAt({ nowMs: Date.now() }, { chains: new Map([[CHAIN, { settings }]]) })
  const request = { deployment: id, version: 1, httpOf: () => http, tick: () => 0, allowedHosts: [new URL(source.origin).host] }
  expect(await previewNextCalls(deps, request)).toEqual([expect.stringMatching(sentence)])
})
