import { execFileSync } from 'node:child_process'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, test } from 'vitest'

test('what the nearest `.env` file says reaches a program, and a variable that is set wins', () => {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-env-'))
  try {
    writeFileSync(path.join(folder, '.env'), 'A=general\nB=general\nC=general\n')
    writeFileSync(path.join(folder, '.env.production.local'), 'B=here\nC=here\n')
    const args = [
      '--import',
      path.join(import.meta.dirname, 'load-env-files.mjs'),
      '-p',
      '[process.env.A, process.env.B, process.env.C].join()',
    ]
    const env = { PATH: process.env.PATH, NODE_ENV: 'production', C: 'set' }
    expect(execFileSync(process.execPath, args, { cwd: folder, env, encoding: 'utf8' }).trim()).toBe('general,here,set')
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
})
