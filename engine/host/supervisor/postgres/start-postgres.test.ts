import { EventEmitter } from 'node:events'
import net from 'node:net'
import { expect, test, vi } from 'vitest'
import { killServer, pingServer } from './start-postgres'

/** No process can have this id. */
const PID = 2 ** 30

test.each([
  ['data', true],
  ['timeout', false],
  ['close', false],
  ['error', false],
])('whether a ping succeeds after “%s” is %s', async (event, succeeds) => {
  const close = () => socket.emit('close')
  const socket = Object.assign(new EventEmitter(), { write() {}, end: close, destroy: close })
  vi.spyOn(net, 'connect').mockReturnValue(socket)
  const ping = Promise.allSettled([pingServer(1)])
  socket.emit(event, new Error('failed'))
  expect(await ping).toMatchObject([{ status: succeeds ? 'fulfilled' : 'rejected' }])
})

test.each([
  [false, ['SIGCONT', 'SIGQUIT']],
  [true, ['SIGCONT', 'SIGQUIT', 'SIGKILL']],
])('if it is %s that a hung server outlasts its shutdown, it gets %j', async (outlasts, signals) => {
  const signalled: unknown[] = []
  vi.spyOn(process, 'kill').mockImplementation((_, signal) => {
    // Signal 0 only asks whether the process exists.
    if (signal === 0) throw Object.assign(new Error('No such process.'), { code: 'ESRCH' })
    signalled.push(signal)
    return true
  })
  let nowMs = 0
  // A server has the five seconds in which it ends its backends.
  vi.spyOn(Date, 'now').mockImplementation(() => (nowMs += outlasts ? 15_000 : 6_000))
  await killServer(PID)
  expect(signalled).toEqual(signals)
})
