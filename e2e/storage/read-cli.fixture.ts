// Runs the command line in this process, as a user would run Storage read.
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { onTestFinished, vi } from 'vitest'
import { main } from '../../engine/cli/main'

/** Runs `phat` with `--json`, and returns its exit code and its parsed output. */
export async function phatJson(...args: string[]) {
  const log = vi.spyOn(console, 'log').mockReturnValue()
  try {
    const code = await main([...args, '--json'])
    return { code, json: JSON.parse(log.mock.calls.join('')) }
  } finally {
    log.mockRestore()
  }
}

/** Writes a file that is deleted after the test, and returns its path. */
export function writeTemporary(name: string, content: string | Uint8Array): string {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-read-'))
  onTestFinished(() => rmSync(folder, { recursive: true }))
  const file = path.join(folder, name)
  writeFileSync(file, content)
  return file
}

/** Runs `phat brick run storage-read` with these settings, and allows it to reach their gateways. */
export async function runStorageRead(config: { gateway: string; fallbackGateways?: string[] } & Record<string, unknown>) {
  vi.stubEnv('PHAT_ALLOW_HOSTS', [config.gateway, ...(config.fallbackGateways ?? [])].map((url) => new URL(url).host).join())
  const { json } = await phatJson('brick', 'run', 'storage-read', '--config', writeTemporary('c.json', JSON.stringify(config)))
  return json
}
