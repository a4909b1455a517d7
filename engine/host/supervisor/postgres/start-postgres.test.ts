import { EventEmitter } from 'node:events'
import net from 'node:net'
import pg from 'pg'
import { expect, test, vi } from 'vitest'
import * as processes from '../processes'
import * as cluster from './cluster'
import * as pidFile from './pid-file'
import { startPostgres } from './start-postgres'

/** Takes over a server that only exists as mocks. No process can have its id. */
async function openServer() {
  vi.spyOn(cluster, 'provideCluster').mockReturnValue({ data: '/data', password: 'test' })
  vi.spyOn(pidFile, 'readPidFile').mockReturnValue({ pid: 2 ** 30, port: 1 })
  for (const method of ['connect', 'query', 'end']) vi.spyOn(pg.Client.prototype, method).mockResolvedValue({ rows: [{ data: '/data' }] })
  vi.spyOn(processes, 'isAlive').mockReturnValue(false)
  const kill = vi.spyOn(process, 'kill').mockReturnValue(true)
  return { server: await startPostgres({ dir: '/unused' }), kill }
}

test.each([
  ['data', true],
  ['timeout', false],
  ['close', false],
  ['error', false],
])('whether a ping succeeds after “%s” is %s', async (event, succeeds) => {
  const { server } = await openServer()
  const close = () => socket.emit('close')
  const socket = Object.assign(new EventEmitter(), { write() {}, end: close, destroy: close })
  vi.spyOn(net, 'connect').mockReturnValue(socket)
  const ping = Promise.allSettled([server.ping()])
  socket.emit(event, new Error('failed'))
  expect(await ping).toMatchObject([{ status: succeeds ? 'fulfilled' : 'rejected' }])
})

test.each([
  [false, ['SIGCONT', 'SIGQUIT']],
  [true, ['SIGCONT', 'SIGQUIT', 'SIGKILL']],
])('if it is %s that a hung server outlasts its shutdown, it gets %j', async (outlasts, signals) => {
  const { server, kill } = await openServer()
  let nowMs = 0
  // A server has the five seconds in which it ends its backends.
  vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += outlasts ? 15_000 : 6_000))
  await server.kill()
  expect(kill.mock.calls.map(([, signal]) => signal)).toEqual(signals)
})
