import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import os from 'node:os'
import path from 'node:path'
import { expect, it, onTestFinished, vi } from 'vitest'
import { feedGraph } from '../../runtime/testing/installation.fixture'
import { command, harmPolicyOf } from './deploy'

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
])('with %j, judges harm by the policy %j', (args, allowed) => {
  const policy = harmPolicyOf(Object.fromEntries(args.map((flag) => [flag.slice(2), true])))
  expect(Object.keys(policy).filter((name) => policy[name])).toEqual(allowed)
})
