import { spawn } from 'node:child_process'
import path from 'node:path'
import { pathToFileURL } from 'node:url'
import { freePort } from '../ports.mjs'
import { ask } from './anvil.mjs'
import { startChain } from './start-chain.mjs'

/** Starts a chain in `dir` whose parts are listed in `pids` and whose words in `said`. */
export async function openChain(dir, options = {}) {
  const pids = new Map()
  const said = []
  const chain = await startChain({
    dir,
    port: await freePort(),
    log: `${dir}.log`,
    note: (part, pid) => (pid === undefined ? pids.delete(part) : pids.set(part, pid)),
    say: (line) => said.push(line),
    ...options,
  })
  return Object.assign(chain, { pids, said, ask: (method, params) => ask(chain.detail, method, params) })
}

/** Sends one transaction from the first account and waits for its receipt. */
export async function send(url, transaction = {}) {
  const [from] = await ask(url, 'eth_accounts')
  const to = '0x00000000000000000000000000000000000000bb'
  const hash = await ask(url, 'eth_sendTransaction', [{ from, to, value: '0x1', gas: '0x7a120', ...transaction }])
  for (;;) {
    const receipt = await ask(url, 'eth_getTransactionReceipt', [hash])
    if (receipt !== null) return receipt
  }
}

/** A chain kept by a process of its own, to be killed with all that it started. */
export async function openChainApart(dir, options = {}) {
  const module = pathToFileURL(path.join(import.meta.dirname, 'start-chain.mjs'))
  const given = JSON.stringify({ dir, port: await freePort(), log: `${dir}.log`, ...options })
  const script = `
    import { startChain } from '${module}'
    const note = (part, pid) => console.log(JSON.stringify({ part, pid }))
    const chain = await startChain({ ...${given}, note, say: (line) => console.error(line) })
    console.log(JSON.stringify({ url: chain.detail }))`
  const keeper = spawn(process.execPath, ['--input-type=module', '-e', script], { stdio: ['ignore', 'pipe', 'inherit'] })
  const pids = new Map([['keeper', keeper.pid]])
  const url = await new Promise((resolve, reject) => {
    keeper.once('close', (code) => reject(new Error(`It ended with ${code}.`)))
    keeper.stdout.on('data', (chunk) => {
      for (const line of chunk.toString().trim().split('\n')) {
        const told = JSON.parse(line)
        if (told.url) resolve(told.url)
        else if (told.pid === undefined) pids.delete(told.part)
        else pids.set(told.part, told.pid)
      }
    })
  })
  return {
    url,
    async kill() {
      const ended = new Promise((resolve) => keeper.once('close', resolve))
      for (const pid of pids.values()) process.kill(pid, 'SIGKILL')
      await ended
    },
  }
}
