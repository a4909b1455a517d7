import { execFileSync, spawnSync } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { expect, it } from 'vitest'
import webhook from '.'
import { SENDER_IDS } from './senders'

const delivery = webhook.trigger?.delivery
if (!delivery) throw new Error('The webhook takes no messages.')

/** What the script hands to curl. Its `date` has the test’s clock. */
function run(script: string, secret: string): string[] {
  const folder = mkdtempSync(path.join(tmpdir(), 'phat-message-'))
  try {
    const told = `curl() { printf '%s\\0' "$@"; }\ndate() { [ "$1" = +%s ] && echo ${Math.floor(Date.now() / 1_000)}; }\n${script}`
    return execFileSync('sh', ['-c', told], { cwd: folder, env: { ...process.env, SECRET: secret }, encoding: 'utf8' })
      .split('\0')
      .slice(0, -1)
  } finally {
    rmSync(folder, { recursive: true })
  }
}

const hasOpenSsl = spawnSync('openssl', ['version']).status === 0

it
  .skipIf(!hasOpenSsl)
  .each([
    ...SENDER_IDS.map((sender) => ({ sender })),
    { sender: 'own' },
    { sender: 'own', signed: '{id}:$x`"{time}\\{body}', idAt: 'x-id', signatureMark: 'v1=', timeMark: 't=', secretForm: 'hex' },
  ])('the script for %j sends a message that is accepted', (settings) => {
  const config = webhook.config.parse({ ...settings, sample: `{"who":"it's $HOME \\\\ 100 %"}` })
  const secret = settings.sender === 'standard' ? 'whsec_MfKQ9r8GKYqrTwjUPD8ILPZIo2LaLaSw' : 'ab12'
  const [url = '', ...rest] = run(delivery.example(config, 'http://127.0.0.1:3000/hook'), secret)
  const headers = rest.filter((_, at) => rest[at - 1] === '-H').map((header) => header.split(/: (.*)/s).slice(0, 2))
  const sent = { headers: Object.fromEntries(headers), query: Object.fromEntries(new URL(url).searchParams), body: rest.at(-1) ?? '' }
  const atMs = Date.now()
  expect(delivery.verify(config, delivery.admit(config, sent, atMs, secret), atMs)).toMatch(/^0x/)
})
