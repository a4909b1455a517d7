import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdirSync, mkdtempSync, rmSync, symlinkSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { promisify } from 'node:util'
import { PHAT } from '../../instance'
import { waitForHealthyFeed } from '../deployment-steps'
import type { Example } from '../reader'

export const follow: Example = async ({ page, markdown, save }) => {
  await page.goto('/deployments')
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-docs-'))
  const env = { ...process.env, PHAT_URL: new URL(page.url()).origin }
  const phat = async (...args: string[]) =>
    (await promisify(execFile)(process.execPath, [PHAT, ...args, '--key-file', 'owner.key'], { cwd: folder, env })).stdout
  try {
    mkdirSync(path.join(folder, 'node_modules'))
    symlinkSync(path.dirname(PHAT), path.join(folder, 'node_modules/phat-bricks'))
    writeFileSync(path.join(folder, 'package.json'), '{ "type": "module" }')
    writeFileSync(path.join(folder, 'feed.ts'), /^\/\/ feed\.ts\n.*?(?=^```)/ms.exec(markdown)?.[0] ?? '')
    writeFileSync(path.join(folder, 'owner.key'), randomBytes(32).toString('hex'), { mode: 0o600 })

    const { deployment } = JSON.parse(await phat('deploy', 'feed.ts', '--history', 'eip155:31337=full', '--json'))
    await page.setViewportSize({ width: 1024, height: 600 })
    await page.goto(deployment.url)
    await waitForHealthyFeed(page)
    await page.getByText('Settled', { exact: true }).filter({ visible: true }).first().waitFor()
    await save('public/docs/typescript-deployment.png')
    await phat('deployments', 'pause', 'feed.ts')
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
