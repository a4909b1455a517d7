import { spawn } from 'node:child_process'
import { chmodSync, mkdirSync, mkdtempSync, rmSync, symlinkSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'

/** Commands that somebody typed. */
export interface Typed {
  said(): string
  /** Waits until it has said this. @throws when it ends first */
  until(words: RegExp): Promise<RegExpExecArray>
  /** Signals all that a terminal would. */
  signal(name: NodeJS.Signals): void
  ended: Promise<number | null>
}

/** Folders that stand for machines, in each of which `npx --no-install phat` is this clone’s. */
export function openShells() {
  const place = mkdtempSync(path.join(os.tmpdir(), 'phat-shells-'))
  // As root, the database runs as another user, who passes through here.
  chmodSync(place, 0o711)
  mkdirSync(path.join(place, 'node_modules/.bin'), { recursive: true })
  symlinkSync(path.resolve(import.meta.dirname, '../phat.mjs'), path.join(place, 'node_modules/.bin/phat'))
  const { PATH, HOME, XDG_CACHE_HOME } = process.env
  const usual = { PATH, HOME, XDG_CACHE_HOME, npm_config_offline: 'true', PORT: '0', PHAT_COIN_PRICES: 'off', PHAT_THREADS: '1' }
  const all: Typed[] = []

  function at(machine: string, file = '') {
    mkdirSync(path.join(place, machine), { recursive: true })
    return path.join(place, machine, file)
  }

  function type(machine: string, commands: string, variables: Record<string, string> = {}): Typed {
    const env = { ...usual, NODE_ENV: 'production', PHAT_PASSPHRASE: 'correct horse battery', ...variables } as const
    const child = spawn('sh', ['-ec', commands], { cwd: at(machine), env, detached: true })
    let said = ''
    let isOver = false
    for (const stream of [child.stdout, child.stderr])
      stream.setEncoding('utf8').on('data', (text) => {
        said += text
      })
    const typed: Typed = {
      said: () => said,
      ended: new Promise<number | null>((resolve) => child.once('close', resolve)).finally(() => {
        isOver = true
      }),
      async until(words) {
        for (; ; await sleep(10)) {
          const found = words.exec(said)
          if (found) return found
          if (isOver) throw new Error(`“${commands}” ended without ${words}:\n${said}`)
        }
      },
      signal(name) {
        try {
          if (!isOver && child.pid !== undefined) process.kill(-child.pid, name)
        } catch {
          // It has just ended.
        }
      },
    }
    all.push(typed)
    return typed
  }

  async function close() {
    for (const typed of all.toReversed()) {
      typed.signal('SIGINT')
      await typed.ended
    }
    rmSync(place, { recursive: true, force: true })
  }

  return { at, type, close }
}
