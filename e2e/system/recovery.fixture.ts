import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { chmodSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { expect, type Page } from '@playwright/test'
import { createPublicClient, type Hex, http } from 'viem'
import { feedAbi } from '@/engine/contracts/abi.gen'
import type { TestNode } from '@/engine/host/node/node-process.fixture'
import { findSeriousViolations } from '../accessibility'
import { test } from '../csp-test.fixture'
import { type Instance, PHAT, startInstance } from '../instance'
import { counter } from './counter.fixture'

/** What the recovery starts from. */
interface RecoveryScene {
  instance: Instance
  /** The four nodes of the wallet’s deployment. They are connected to `instance`. */
  nodes: readonly TestNode[]
  /** A page with the test wallet. */
  page: Page
  /** The path of the page of the wallet’s deployment, which has a manual trigger. */
  walletDeployment: string
}

/** The restored installation requires sign-in, so that its requests run in audited transactions. */
const TOKEN = 'access-token-of-the-restored-installation'

/** Takes the nodes’ deployments through a restore and the loss of their installation, with the manual’s commands. */
export async function recoverDeployments({ instance: first, nodes, page, walletDeployment }: RecoveryScene): Promise<void> {
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-recovery-'))
  // Under root, Postgres runs as another user, who must be able to traverse this folder.
  chmodSync(folder, 0o711)
  const at = (name: string) => path.join(folder, name)
  const { chainRpcUrl, url } = first
  const chain = createPublicClient({ transport: http(chainRpcUrl), cacheTime: 0 })
  let running = first
  let token: { PHAT_TOKEN?: string } = {}

  /** Runs a command that must succeed on a data folder, and returns its output. */
  function phat(home: string, ...args: string[]): Promise<string> {
    const { DATABASE_URL: _, ...inherited } = process.env
    const env = { ...inherited, PHAT_DIR: home, CHAIN_RPC_URL: chainRpcUrl, PHAT_PASSPHRASE: 'correct horse battery', ...token }
    return new Promise((resolve, reject) =>
      execFile(process.execPath, [PHAT, ...args], { env, cwd: folder }, (error, out, errors) =>
        error ? reject(error) : resolve(errors + out),
      ),
    )
  }
  const asOwner = (...args: string[]) => phat(folder, ...args, '--url', url, '--key-file', 'owner.key')

  /** Replaces the running installation with the one in a data folder, at the same URL. */
  async function switchTo(name: string) {
    await running.stop()
    const log = path.resolve(import.meta.dirname, `../../test-results/recovery-${name}.log`)
    token = name === 'restored' ? { PHAT_TOKEN: TOKEN } : {}
    const env = { CHAIN_RPC_URL: chainRpcUrl, PORT: new URL(url).port, PHAT_ACCESS_TOKEN: token.PHAT_TOKEN ?? '' }
    running = await startInstance({ home: at(name), log, env })
  }
  const api = async (route: string) =>
    (await fetch(`${url}/api/v1/${route}`, { headers: token.PHAT_TOKEN ? { authorization: `Bearer ${TOKEN}` } : {} })).json()
  const untilConnected = () =>
    expect.poll(async () => (await api('operators')).operators.filter(({ isOnline }: { isOnline: boolean }) => isOnline).length).toBe(4)

  const operators = nodes.flatMap(({ name, address }) => ['--operator', `${name}=${address}`])
  const idIn = (output: string) => /deployments\/(0x\w+)/.exec(output)?.[1] ?? ''
  let id = ''
  let laterId = ''
  let feed: Hex = '0x'
  const latest = async () => (await chain.readContract({ address: feed, abi: feedAbi, functionName: 'latestRoundData' })).slice(0, 2)
  const latestRound = async () => Number((await latest().catch(() => [0]))[0])
  /** Waits for two more rounds. The count equals the round only if no run was repeated and no state was lost. */
  async function expectToContinue() {
    const before = await latestRound()
    await expect.poll(latestRound, { timeout: 180_000 }).toBeGreaterThan(before + 1)
    const [round, answer] = await latest()
    expect(answer).toBe(round)
  }

  try {
    await test.step('a second owner deploys a counter on the nodes', async () => {
      writeFileSync(at('owner.key'), randomBytes(32).toString('hex'), { mode: 0o600 })
      writeFileSync(at('counter.json'), JSON.stringify(counter))
      const [, owner = ''] = /deployment of (\w+)/.exec(await asOwner('recover')) ?? []
      for (const node of nodes.slice(0, 3)) expect(await node.command(['allow', owner])).toMatchObject({ code: 0 })
      await expect(async () => {
        const output = await asOwner('deploy', 'counter.json', ...operators)
        expect(output).toContain('warning no_controller')
        id = idIn(output)
      }).toPass({ timeout: 90_000 })
      feed = (await api(`deployments/${id}`)).targets[0].address
      await expectToContinue()
    })

    await test.step('after a restore, the counter continues by itself', async () => {
      await phat(first.home, 'backup', 'first.backup')
      laterId = idIn(await asOwner('deploy', 'counter.json', '--name', 'Later', ...operators))
      const [output] = await Promise.all([phat(at('restored'), 'restore', 'first.backup'), expectToContinue()])
      expect(output).toMatch(new RegExp(`${id}.*phat recover --all`, 's'))
      await expect.poll(async () => (await api(`deployments/${laterId}`)).feedValue).toBeTruthy()
      await switchTo('restored')
      await expectToContinue()
    })

    await test.step('one command recovers the deployment that the backup lacks, which its owner then pauses', async () => {
      expect((await asOwner('recover', '--all')).match(/Recovered .*/g)).toEqual(['Recovered “Later”. It is running.'])
      expect(await asOwner('deployments', 'pause', laterId)).toContain('is now paused')
      await expectToContinue()
    })

    await test.step('a new installation lists the counter, and continues it at the same address', async () => {
      mkdirSync(at('new'), { mode: 0o711 })
      await switchTo('new')
      for (const { name, address } of nodes) await phat(at('new'), 'operators', 'add', name, address)
      await untilConnected()
      expect(await asOwner('recover')).toMatch(new RegExp(`${id} +running .* missing +Counter`))
      const output = await asOwner('recover', '--all')
      expect(output).toMatch(new RegExp(`Recovered “Counter”.* at ${feed}`, 'is'))
      expect(output).toContain('Recovered “Later”. It is paused.')
      expect(output).toMatch(/Set up again what you used:.*Alert channels.*Status pages/s)
      await expectToContinue()
      expect(await asOwner('recover', id)).toContain('needs no recovery')
    })

    await test.step('the same file upgrades the recovered deployment', async () => {
      expect(await asOwner('deploy', 'counter.json')).toContain('No changes')
      expect(await asOwner('deploy', 'counter.json', '--validity', '20')).toMatch(new RegExp(`Upgraded.*${id}`, 's'))
      await expectToContinue()
    })

    await test.step('a wallet’s owner recovers a feed in the browser, and runs it', async () => {
      const dialog = page.getByRole('dialog')
      await page.goto('/deployments')
      await page.getByRole('button', { name: 'Recover from nodes' }).click()
      await dialog.getByRole('button', { name: 'Sign and find deployments' }).click()
      await expect(dialog.getByRole('checkbox')).toBeChecked()
      expect(await findSeriousViolations(page)).toEqual([])
      await dialog.getByRole('button', { name: 'Sign and recover 1' }).click()
      await expect(dialog.getByRole('heading', { name: /Set up again/ })).toBeVisible()
      expect(await findSeriousViolations(page)).toEqual([])
      await page.goto(`${walletDeployment}?tab=settings`)
      await expect(page.getByText('The anchor has the signed list')).toBeVisible()
      await expect(page.getByRole('region', { name: 'Recovery from nodes' })).toContainText('would survive the loss')
      await page.getByRole('button', { name: 'Run now' }).first().click()
      await expect.poll(async () => (await api(walletDeployment.slice(1))).lastRun?.status).toBe('settled')
    })

    await test.step('the former installation gets no signature', async () => {
      await switchTo('restored')
      const round = await latestRound()
      await expect.poll(async () => (await api(`deployments/${id}`)).lastRun?.reason).toContain('has transferred this deployment')
      expect(await latestRound()).toBe(round)
    })
  } finally {
    await running.stop()
    rmSync(folder, { recursive: true, force: true })
  }
}
