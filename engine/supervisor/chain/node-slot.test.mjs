import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { expect, test } from 'vitest'
import { isAlive } from '../processes.mjs'
import { openAside } from './node-slot.mjs'

test('an end waits for a process that is being ended already', async () => {
  const slow = "process.on('SIGTERM', () => setTimeout(process.exit, 300)); console.log('up'); setInterval(() => {}, 1000)"
  const child = spawn(process.execPath, ['-e', slow], { detached: true, stdio: ['ignore', 'pipe', 'ignore'] })
  await once(child.stdout, 'data')
  const noted = []
  const place = openAside({ dir: '.', log: '', note: (pid) => noted.push(pid), isStopping: () => false })
  place.hold(child.pid)
  void place.end()
  await place.end()
  expect(isAlive(child.pid)).toBe(false)
  expect(noted).toEqual([child.pid, undefined])
})
