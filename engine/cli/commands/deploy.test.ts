import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { feedGraph } from '../../runtime/testing/installation.fixture'
import * as deploying from '../deploying/deploy-workflow'
import * as keys from '../deploying/read-key'
import { command } from './deploy'

it('prints the compiler’s warnings even if the deployment cannot be planned', async () => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-deploy-'))
  const server = createServer((_, response) => response.writeHead(404).end())
  onTestFinished(() => {
    server.close().closeAllConnections()
    rmSync(folder, { recursive: true })
  })
  await once(server.listen(0, '127.0.0.1'), 'listening')
  const url = `http://127.0.0.1:${server.address().port}`
  const file = path.join(folder, 'feed.json')
  writeFileSync(file, JSON.stringify(feedGraph(url)))
  const printed = vi.spyOn(console, 'error').mockReturnValue()
  const owner = '5GrwvaEF5zXb26Fz9rcQpDWS57CtERHpNehXCPcNoHGKutQY'
  await expect(command.run([file, '--url', url, '--dry-run', '--owner', owner])).rejects.toMatchObject({ code: 'reply_unexpected' })
  expect(printed.mock.calls.join().match(/inner_host/g)).toHaveLength(1)
})

it.each([
  [[], []],
  [['--strict'], ['isStrict']],
  [['--strict', '--dry-run'], []],
  [['--abandon-feeds'], ['mayAbandonFeeds']],
  [['--discard-state'], ['mayDiscardState']],
])('with %j, judges harm by the policy %j', async (args, allowed) => {
  vi.spyOn(console, 'error').mockReturnValue()
  vi.spyOn(keys, 'readKey').mockResolvedValue({ owner: '0x01', address: '0x01' })
  const deploy = vi.spyOn(deploying, 'deployWorkflow').mockRejectedValue(new Error('Stopped.'))
  const file = 'public/templates/eth-usd-demo.json'
  await expect(command.run([file, '--url', 'https://phat.invalid', '--key-file', 'key', '--json', ...args])).rejects.toThrow('Stopped.')
  const [, { mayDiscardState }, { policy }] = deploy.mock.calls[0]
  expect([Object.keys(policy).filter((name) => policy[name]), mayDiscardState]).toEqual([allowed, policy.mayDiscardState])
})
