import { expect, test } from 'vitest'
import type { Engine } from '@/engine/server'
import { writeMetrics } from './write-metrics'

type Report = Awaited<ReturnType<Engine['health']>>

const other = { id: 'eip155:1', name: 'Ethereum', local: false, head: 7 }
const chain = { id: 'eip155:137', name: 'Polygon', local: false, head: 7 }
const problem = { id: chain.id, name: chain.name, problem: 'It is down.', remedy: 'Wait.' }
const blocking = { chain: chain.id, nonce: 3, deployment: null, message: 'It is blocked.', remedy: 'Wait.', sinceMs: 0 }

test.each<[string, Partial<Report>, number]>([
  ['works', {}, 1],
  ['does not respond', { chains: [other, { ...chain, head: null, problem: 'It does not respond.' }] }, 0],
  ['rejects a transaction', { blockingNonces: [{ ...blocking, code: 'transaction_refused' }] }, 0],
  ['does not mine a transaction', { blockingNonces: [{ ...blocking, code: 'not_mined_yet' }] }, 0],
  ['is stalled', { stalls: [problem] }, 0],
  ['has only nodes that are behind', { lags: [problem] }, 0],
  ['is only read, from nodes that are behind', { chains: [other], lags: [problem] }, 0],
])('phat_chain_up follows the health check for a chain that %s', async (_, change, value) => {
  const health = { database: true, engines: 1, instance: null, chains: [other, chain], stalls: [], lags: [], blockingNonces: [], ...change }
  const text = await writeMetrics({ nowMs: 0, health, assessed: undefined, tallies: undefined, relayers: undefined, diskSpace: undefined })
  expect(text.match(/^phat_chain_up.*/gm)).toEqual(['phat_chain_up{chain="eip155:1"} 1', `phat_chain_up{chain="eip155:137"} ${value}`])
})

test('phat_findings counts each deployment once for each of its causes, symptoms included', async () => {
  const [gone, late] = [{ cause: 'source_gone' }, { cause: 'write_late', isSymptom: true }]
  const assessed = new Map([[gone, gone, late], [gone], []].map((findings, id) => [id, { state: 'late', findings }]))
  const health = { database: true, engines: 1, instance: null, chains: [], stalls: [], lags: [], blockingNonces: [] }
  const text = await writeMetrics({ nowMs: 0, health, assessed })
  const counts = [...text.matchAll(/^phat_findings\{cause="(\w+)".* ([1-9])$/gm)].map(([, cause, count]) => [cause, Number(count)])
  expect(Object.fromEntries(counts)).toEqual({ source_gone: 2, write_late: 1 })
})
