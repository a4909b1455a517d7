import { expect, test } from 'vitest'
import { measureCpuTime } from './cpu-time.mjs'
import { runProgram } from './run-program.mjs'

test('the CPU time of a stage includes the processes that its programs start', async () => {
  const busy = 'while (process.cpuUsage().user + process.cpuUsage().system < 300_000);'
  const args = ['-e', `require('node:child_process').execFileSync(process.execPath, ['-e', '${busy}'])`]
  const { children, machine } = await measureCpuTime(() => runProgram({ name: 'parent', args }))
  expect(process.platform === 'linux' ? children : machine).toBeGreaterThan(0.25)
})
