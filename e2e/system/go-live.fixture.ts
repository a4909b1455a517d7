import { execFile } from 'node:child_process'
import { randomUUID } from 'node:crypto'
import path from 'node:path'
import { promisify } from 'node:util'
import { createWalletClient, encodeFunctionData, type Hex, http, parseEther, publicActions, slice, zeroAddress } from 'viem'
import { generatePrivateKey, privateKeyToAddress } from 'viem/accounts'
import { createTestNode, type TestNode } from '@/engine/host/node/node-process.fixture'
import { DEVELOPMENT_ACCOUNT } from '../conformance/chain.fixture'
import { startGeth } from '../conformance/geth.fixture'
import { loadConsumers } from '../consumers/consumers.fixture'
import { PHAT, startInstance } from '../instance'
import { startReceiver } from '../receiver'

export const CHAIN_ID = 7341
export const SECRET = 'gold-secret-first'
const PRICES = ['2650.1', '2650.5', '2649.6']

/** Starts geth with a Safe 1.4.1, three providers of a gold price, of which the last needs a key, and an installation that knows none. */
export async function startWorld() {
  const geth = await startGeth({ chainId: CHAIN_ID, hasGlamsterdam: false })
  const client = createWalletClient({ account: DEVELOPMENT_ACCOUNT, transport: http(geth.url), pollingInterval: 200 }).extend(publicActions)
  const send = async (transaction: { to?: Hex; data?: Hex; value?: bigint }) =>
    client.waitForTransactionReceipt({ hash: await client.sendTransaction({ chain: null, ...transaction }) })
  const providers = await Promise.all(PRICES.map(() => startReceiver()))
  const allow = [new URL(geth.url).host, ...providers.map(({ host }) => host)]
  const log = path.resolve(import.meta.dirname, '../../test-results/go-live.log')
  const instance = await startInstance({ log, env: { PHAT_ALLOW_HOSTS: allow.join() } })
  const nodes: TestNode[] = []

  async function createSafe() {
    const { Safe141: safe, SafeProxyFactory141: factory } = await loadConsumers()
    const deploy = async (data: Hex) => (await send({ data })).contractAddress ?? zeroAddress
    const args = [[DEVELOPMENT_ACCOUNT.address], 1n, zeroAddress, '0x', zeroAddress, zeroAddress, 0n, zeroAddress]
    const setup = encodeFunctionData({ abi: safe.abi, functionName: 'setup', args })
    const data = encodeFunctionData({
      abi: factory.abi,
      functionName: 'createProxyWithNonce',
      args: [await deploy(safe.bytecode), setup, 0n],
    })
    const creation = { to: await deploy(factory.bytecode), data }
    const address = slice((await client.call(creation)).data ?? '0x', 12)
    await send(creation)
    return address
  }

  async function serve(at: number, body: unknown, key?: string) {
    const url = `http://${providers[at]?.host}/sources/${randomUUID()}`
    await fetch(url, { method: 'PUT', headers: key ? { authorization: `Bearer ${key}` } : {}, body: JSON.stringify(body) })
    return url
  }

  /** Returns the demo feed with those three providers in place of its Price oracle. */
  async function goldFeed() {
    const sources = await Promise.all(
      PRICES.map(async (price, at) => ({
        name: `Provider ${at + 1}`,
        guards: { maxAgeMs: 3_600_000 },
        request: {
          url: await serve(at, { price, ts: Date.now() }, at === 2 ? SECRET : undefined),
          ...(at === 2 && { auth: 'bearer', authValue: '{secret:API_KEY}' }),
        },
        confirmed: { value: { as: 'decimal', path: '$.price' }, time: { paths: ['$.ts'], format: 'ms' } },
      })),
    )
    const steps = [
      ['interval', 1, {}, 'run'],
      ['sources', 3, { name: 'Gold in USD', sources }, 'run'],
      ['median', 1, {}, 'value'],
      ['deviation', 3, {}, 'value'],
      ['feed-write', 1, { description: 'Gold in USD' }, 'value'],
    ] as const
    const wire = (from: string, output: string, to: string, input = output) => ({
      from: { node: from, port: output },
      to: { node: to, port: input },
    })
    return {
      format: 'phat.graph/1',
      name: 'Gold in USD',
      nodes: steps.map(([brick, version, config], at) => ({ id: brick, brick, version, config, position: { x: 280 * at, y: 0 } })),
      wires: [
        ...steps.slice(1).map(([id, , , port], at) => wire(steps[at]?.[0] ?? '', port, id)),
        wire('deviation', 'pass', 'feed-write', 'run'),
      ],
      meta: { summary: '', tags: [], targets: {} },
    }
  }

  return {
    geth,
    client,
    instance,
    goldFeed,
    serve,
    safe: await createSafe(),
    keyedHost: providers[2]?.host,
    urlOf: (name: string) => `http://${providers[0]?.host}/${name}`,
    async fundedKey() {
      const key = generatePrivateKey()
      await send({ to: privateKeyToAddress(key), value: parseEther('1000') })
      return key
    },
    /** Runs an invitation’s command as an operator without a terminal would. */
    async join(command: string, name: string, owner: string) {
      const node = createTestNode({ name, at: instance.url, rpc: {}, allow })
      nodes.push(node)
      const answers = [
        '--owner',
        owner,
        '--name',
        name,
        '--rpc',
        `eip155:${CHAIN_ID}=${geth.url}`,
        '--secret',
        `API_KEY=${providers[2]?.host}`,
      ]
      await node.join([...command.split(/\s+/).slice(-2), ...answers], { PHAT_SECRET_API_KEY: SECRET })
      return node
    },
    /** Runs a command that the page shows, on the installation’s machine. */
    paste: (command: string) =>
      promisify(execFile)(process.execPath, [PHAT, ...command.split(/\s+/).slice(3)], {
        cwd: instance.home,
        env: { ...process.env, PHAT_DIR: instance.home, PHAT_PASSPHRASE: 'a passphrase for the test’s backup' },
      }),
    async stop() {
      await Promise.all(nodes.map((node) => node.close()))
      await instance.stop()
      await geth.stop()
      for (const provider of providers) provider.close()
    },
  }
}

export type World = Awaited<ReturnType<typeof startWorld>>
