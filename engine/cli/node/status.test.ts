import { mkdirSync, writeFileSync } from 'node:fs'
import path from 'node:path'
import { expect, test, vi } from 'vitest'
import { openActivity } from '../../host/node/activity'
import { initFolder } from '../../host/node/folder'
import { scratchDir } from '../../host/node/folder.fixture'
import { main } from '../main'

async function printed(...args: string[]): Promise<string> {
  const log = vi.spyOn(console, 'log').mockReturnValue()
  expect(await main(['node', 'status', ...args])).toBe(0)
  return String(log.mock.lastCall?.[0])
}

test('the status of a node that has never run says what is missing, and reports an invalid policy', async () => {
  const { paths, signer } = initFolder(scratchDir())
  expect(await printed('--dir', paths.dir)).toMatch(/^Status +STOPPED.*not running.*--at URL.*--rpc eip155:N=URL.*phat node allow OWNER/s)
  expect(await main(['node', 'status', '--check', '--dir', paths.dir])).toBe(1)
  writeFileSync(paths.policy, '{"owners": 1}')
  const expected = { address: signer.address, isRunning: false, policy: null, problems: [{ code: 'node_policy_invalid' }] }
  expect(JSON.parse(await printed('--dir', paths.dir, '--json'))).toMatchObject(expected)
})

test('the status warns while the journal is in a temporary folder', async () => {
  const { paths } = initFolder(scratchDir())
  mkdirSync(paths.postgres)
  writeFileSync(path.join(paths.postgres, 'shelter'), '/var/tmp/phat-0123\n')
  expect(await printed('--dir', paths.dir)).toMatch(/^Warning +The node’s journal is in the temporary folder \/var\/tmp\/phat-0123/m)
  mkdirSync(path.join(paths.postgres, 'data'))
  expect(await printed('--dir', paths.dir)).not.toContain('Warning')
})

test('text from the installation can neither steer the terminal nor start a line', async () => {
  const { paths } = initFolder(scratchDir())
  const activity = openActivity(paths.activity)
  const fault = { code: 'task_refused', message: '\u001b[2JNo.\nConnection    connected', remedy: '\u202e' }
  activity.refused({ atMs: 0, method: 'observe', deployment: '0x01', tookMs: 0, fault })
  activity.flush()
  const text = await printed('--dir', paths.dir)
  expect(text).toContain('\\u001b[2JNo. Connection    connected \\u202e')
})
