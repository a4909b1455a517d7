import { spawn } from 'node:child_process'
import path from 'node:path'
import { text } from 'node:stream/consumers'
import { expect, onTestFinished, test } from 'vitest'
import { startLoopback } from '../../adapters/http/loopback.fixture'
import { feedGraph } from '../../runtime/testing/installation.fixture'

const SAID = 'a\u001b[2J\u0007\u009b31m\u202eb\u007f'
const CODES = /(?!\n)[\p{Cc}\u202e]/u

async function phat(args: string[], input: unknown, env = {}): Promise<string> {
  const child = spawn(process.execPath, [path.resolve(import.meta.dirname, '../../../phat.mjs'), ...args], {
    env: { ...process.env, ...env },
  })
  child.stdin.end(JSON.stringify(input))
  return (await Promise.all([text(child.stdout), text(child.stderr)])).join('')
}

test('a dry run shows the control codes of a reply, and the terminal gets none', async () => {
  const source = await startLoopback((_, response) => response.end(JSON.stringify({ price: SAID })))
  onTestFinished(source.close)
  const printed = await phat(['dry-run', '-', '--committee', '1'], feedGraph(source.origin), { PHAT_ALLOW_HOSTS: source.host })
  expect(printed).toContain('\\u009b31m')
  expect(printed).not.toMatch(CODES)
})

test('JSON that a command prints means the same', async () => {
  const printed = await phat(['eval', '--path', '$.said', '--json-file', '-'], { said: SAID })
  expect(printed).not.toMatch(CODES)
  expect([JSON.parse(printed)].flat()).toEqual([SAID])
})
