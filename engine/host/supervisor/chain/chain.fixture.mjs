import { spawn } from 'node:child_process'
import path from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { pathToFileURL } from 'node:url'
import { killGroupsSync } from '../processes'
import { rpc } from './rpc'
import { startChain } from './start-chain'

/** Starts a local chain in `dir`. `pids` lists its anvil processes, and `logged` collects its messages. */
export async function openChain(dir, options = {}) {
  const pids = new Map()
  const logged = []
  const chain = await startChain({
    dir,
    port: 0,
    logFile: `${dir}.log`,
    onPid: (part, pid) => (pid === undefined ? pids.delete(part) : pids.set(part, pid)),
    log: (line) => logged.push(line),
    ...options,
  })
  return Object.assign(chain, { pids, logged, rpc: (method, params) => rpc(chain.url, method, params) })
}

/** Sends one transaction from the first account and waits for its receipt. */
export async function send(url, transaction = {}) {
  const [from] = await rpc(url, 'eth_accounts')
  const to = '0x00000000000000000000000000000000000000bb'
  const hash = await rpc(url, 'eth_sendTransaction', [{ from, to, value: '0x1', gas: '0x7a120', ...transaction }])
  for (;;) {
    const receipt = await rpc(url, 'eth_getTransactionReceipt', [hash])
    if (receipt !== null) return receipt
    await sleep(2)
  }
}

/** Starts a local chain from a subprocess, so that a test can kill that process together with its anvil nodes. */
export async function openChainInSubprocess(dir, options = {}) {
  const module = pathToFileURL(path.join(import.meta.dirname, 'start-chain.ts'))
  const given = JSON.stringify({ dir, port: 0, logFile: `${dir}.log`, ...options })
  const script = `
    import { startChain } from '${module}'
    const onPid = (part, pid) => console.log(JSON.stringify({ part, pid }))
    const chain = await startChain({ ...${given}, onPid, log: (line) => console.error(line) })
    console.log(JSON.stringify({ url: chain.url }))`
  const parent = spawn(process.execPath, ['--import', 'tsx', '--input-type=module', '-e', script], { stdio: ['ignore', 'pipe', 'inherit'] })
  const pids = new Map([['parent', parent.pid]])
  const url = await new Promise((resolve, reject) => {
    parent.once('close', (code) => reject(new Error(`It ended with ${code}.`)))
    parent.stdout.on('data', (chunk) => {
      for (const line of chunk.toString().trim().split('\n')) {
        const message = JSON.parse(line)
        if (message.url) resolve(message.url)
        else if (message.pid === undefined) pids.delete(message.part)
        else pids.set(message.part, message.pid)
      }
    })
  })
  return {
    url,
    async kill() {
      const ended = new Promise((resolve) => parent.once('close', resolve))
      killGroupsSync([...pids.values()].map((pid) => [pid, 'SIGKILL']))
      await ended
    },
  }
}
