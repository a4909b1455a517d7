import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { afterAll, expect, it, vi } from 'vitest'
import { command } from '../commands/dry-run'

const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-dry-run-'))
afterAll(() => rmSync(folder, { recursive: true }))

const DEMO = 'public/templates/eth-usd-demo.json'

async function printed(file: string, ...options: string[]): Promise<string> {
  const log = vi.spyOn(console, 'log').mockReturnValue()
  vi.spyOn(console, 'error').mockReturnValue()
  await command.run([file, '--committee', '4', ...options])
  return log.mock.calls.join('\n')
}

function edited(file: string, from: string | RegExp, to: string): string {
  const copy = path.join(folder, 'workflow.json')
  writeFileSync(copy, readFileSync(file, 'utf8').replace(from, to))
  return copy
}

it.each([
  ['public/templates/cre-report.json', /^Would call onReport on the contract 0x\w{40} on Local chain .*\n {2}price \(uint256\): \d+\n/],
  ['public/templates/functions-request.json', /^Would answer the request on Local chain .*\n.*\n {2}response \(uint256\): 362267000000\n/],
  ['bricks/substrate-call/example.json', /^Would send the call Balances\.transfer_keep_alive on Local Asset Hub .*\n.*\n.*: 1\.5 DOT\n/],
  [
    'public/templates/ipfs-report.json',
    /^Would upload a document to ipfs\.example\.com\.\n {2}\{.*\}\nWould call onReport on your contract/,
  ],
  ['bricks/notify/example.json', /^Would send a message to hooks\.example\.com\.\n {2}“ETH is at 3622\.67 USD\.”\nWould write 3,622\.67 /],
  ['bricks/http-send/example.json', /^Would send a PUT request to api\.example\.com\.\n {2}\{"amount":"3622\.605".*\}$/m],
  ['bricks/respond/example.json', /^Would respond to the webhook’s caller with status 200\./m],
])('leads with what %s would write or send', async (file, lead) => {
  expect(await printed(file, '--sample')).toMatch(lead)
})

it('shows the value that a feed would store, and not the one before its rounding', async () => {
  const file = edited('public/templates/http-json-feed.json', /"decimals": \d+/, '"decimals": 1')
  expect(await printed(file, '--sample')).toMatch(/^Would write 3,622\.7 to the feed “ETH \/ USD” .*\n.* 1 decimal, so it stores 36227\./)
})

it('says that demo data is generated, and how many workers agree', async () => {
  expect(await printed(DEMO, '--fault', 'crash=1')).toMatch(/generated demo data.*\n\n3 of 4 workers agree; 3 are needed\./)
})

it('names the brick, the cause and the remedy of a refused run', async () => {
  const text = await printed('public/templates/http-json-feed.json', '--source', 'market.demo.invalid=451')
  expect(text).toMatch(/^Refused: nothing would be .*\n {2}Failing brick: HTTP fetch \(fetch\)\n {2}Cause: .*451.*\n {2}What to do: /)
})
