import { execFileSync, spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { createInterface } from 'node:readline'
import { numberToHex } from 'viem'
import { findTool } from '../../scripts/test-tools.mjs'
import { DEVELOPMENT_ACCOUNT } from './chain.fixture'

const BLOCK_GAS = 60_000_000

interface GethOptions {
  chainId: number
  hasGlamsterdam: boolean
  blockS?: number
  /** An archive node keeps the state of every block. */
  isArchive?: boolean
}

/** Starts geth’s development chain on a free port. It mines a block every `blockS`, finalizes every 32nd, and keeps the state of 128. */
export async function startGeth({ chainId, hasGlamsterdam, blockS = 1, isArchive = false }: GethOptions) {
  const geth = findTool('geth')
  const dir = mkdtempSync(path.join(os.tmpdir(), 'phat-geth-'))
  const genesis = JSON.parse(execFileSync(geth, ['--dev', 'dumpgenesis'], { encoding: 'utf8', stdio: 'pipe' }))
  Object.assign(genesis.config, { chainId, amsterdamTime: hasGlamsterdam ? 0 : undefined, bogotaTime: undefined })
  genesis.alloc[DEVELOPMENT_ACCOUNT.address] = { balance: numberToHex(10n ** 27n) }
  const file = path.join(dir, 'genesis.json')
  writeFileSync(file, JSON.stringify({ ...genesis, gasLimit: numberToHex(BLOCK_GAS) }))
  const storage = ['--datadir', dir, ...(isArchive ? ['--state.scheme', 'hash'] : [])]
  execFileSync(geth, ['init', ...storage, file], { stdio: 'pipe' })

  const flags = `--dev --dev.period ${blockS} --cache 128 --http --http.addr 127.0.0.1 --http.port 0 --ipcdisable`.split(' ')
  const child = spawn(geth, [...flags, ...storage, '--gcmode', isArchive ? 'archive' : 'full'], { stdio: ['ignore', 'ignore', 'pipe'] })
  const closed = once(child, 'close')
  const url = await new Promise<string>((resolve, reject) => {
    let lastLine = ''
    createInterface({ input: child.stderr }).on('line', (line) => {
      lastLine = line
      const endpoint = /HTTP server started\s+endpoint=(\S+)/.exec(line)?.[1]
      if (endpoint) resolve(`http://${endpoint}`)
    })
    closed.then(() => reject(new Error(`Geth ended while starting: ${lastLine}`)), reject)
  })
  return {
    url,
    async stop() {
      child.kill('SIGKILL')
      await closed
      rmSync(dir, { recursive: true, force: true })
    },
  }
}
