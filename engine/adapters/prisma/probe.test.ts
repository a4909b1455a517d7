import { expect, test } from 'vitest'
import { selectDeadConnections } from './probe'

const connections = [
  { backend: 'query', use: 'acquired', isUnanswered: true, hasReceived: false },
  { backend: 'transaction', use: 'acquired', isUnanswered: false, hasReceived: false },
  { backend: 'idle', use: 'idle', isUnanswered: false, hasReceived: false },
  { backend: 'migration', use: 'unpooled', isUnanswered: true, hasReceived: false },
]

/** Lists the server's processes. By default, each is working exactly if its connection waits for it. */
const serverWith = (changes = {}) =>
  connections
    .map(({ backend, isUnanswered }) => ({ backend, state: changes[backend] ?? (isUnanswered ? 'working' : 'idle') }))
    .filter(({ state }) => state !== 'gone')
    .map(({ backend, state }) => ({ backend, isIdle: state === 'hidden' ? null : state === 'idle' }))

test.each([
  ['the server is working on the slow queries', serverWith(), []],
  ['the server hides what a process is doing', serverWith({ query: 'hidden' }), []],
  ['the server refuses the probe', 'inconclusive', []],
  ['the server never got a query, or its answer was lost', serverWith({ query: 'idle' }), ['query', 'idle']],
  ['the process of a transaction is gone', serverWith({ transaction: 'gone' }), ['transaction', 'idle']],
  ['a promoted standby knows no connection', [], ['query', 'transaction', 'idle', 'migration']],
  ['nothing reaches the server', 'unreachable', ['query', 'transaction', 'idle']],
])('when %s, the probe discards only the connections that may be dead', (_, answer, discarded) => {
  expect(selectDeadConnections(connections, answer).map(({ backend }) => backend)).toEqual(discarded)
})

test('a server that accepts no login but answers another connection is busy, and keeps its connections', () => {
  const answered = { backend: 'heartbeat', use: 'unpooled', isUnanswered: false, hasReceived: true }
  expect(selectDeadConnections([...connections, answered], 'unreachable')).toEqual([])
})
