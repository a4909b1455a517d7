import { execFile } from 'node:child_process'
import { writeFile } from 'node:fs/promises'
import { promisify } from 'node:util'
import { expect, type Locator } from '@playwright/test'
import solc from 'solc'
import { createTestClient, http, parseAbi, parseEther, publicActions, walletActions } from 'viem'
import { generatePrivateKey, privateKeyToAccount } from 'viem/accounts'
import { foundry } from 'viem/chains'
import { callApi } from '../api.fixture'
import { PHAT } from '../instance'
import { brick, byMouse, openEmpty } from './editor.fixture'
import { test } from './test.fixture'

const SOURCE = `pragma solidity ^0.8.20;
interface Owned { function owner() external view returns (address); }
contract Basket {
  uint256[] private stored;
  function setWeights(uint256[] calldata weights) external { stored = weights; }
  function getWeights() external view returns (uint256[] memory) { return stored; }
}`
const WEIGHTS = '[5000, 3000, 2000]'
const abi = parseAbi(['function getWeights() view returns (uint256[])'])

/** Compiles and deploys the contract. `compilerOutput` is the file that a user has: solc’s standard JSON, with two contracts. */
async function deployBasket() {
  const settings = { evmVersion: 'paris', outputSelection: { '*': { '*': ['abi', 'evm.bytecode.object'] } } }
  const compilerOutput: string = solc.compile(
    JSON.stringify({ language: 'Solidity', sources: { 'Basket.sol': { content: SOURCE } }, settings }),
  )
  const bytecode = `0x${JSON.parse(compilerOutput).contracts['Basket.sol'].Basket.evm.bytecode.object}` as const
  const account = privateKeyToAccount(generatePrivateKey())
  const client = createTestClient({
    mode: 'anvil',
    account,
    chain: foundry,
    transport: http(process.env.PHAT_E2E_CHAIN),
    pollingInterval: 200,
  })
    .extend(publicActions)
    .extend(walletActions)
  await client.setBalance({ address: account.address, value: parseEther('1') })
  const { contractAddress: address } = await client.waitForTransactionReceipt({ hash: await client.deployContract({ abi, bytecode }) })
  if (!address) throw new Error('The contract was not deployed.')
  return { address, compilerOutput, readWeights: () => client.readContract({ address, abi, functionName: 'getWeights' }) }
}

/** What was entered for the weights, and what is sent. */
const weightsIn = (place: Locator) =>
  place
    .getByRole('region', { name: /^Exact call/ })
    .getByRole('group', { name: 'weights', exact: true })
    .getByRole('definition')

test('a user enters the three weights, deploys, and reads 5000, 3000 and 2000 back from the local chain', async ({ page }) => {
  const basket = await deployBasket()
  const sheet = page.getByRole('dialog')

  await test.step('the function comes from the compiler’s output', async () => {
    await openEmpty(page)
    const { place, join } = byMouse(page)
    await place('Manual', 150, 250)
    await place('Contract write', 500, 250)
    await join(['Manual', 'run'], ['Contract write', 'run'])
    await brick(page, 'Contract write').click()
    await page.getByRole('button', { name: 'From an ABI' }).click()
    const file = { name: 'output.json', mimeType: 'application/json', buffer: Buffer.from(basket.compilerOutput) }
    await page.getByLabel('Choose a file').setInputFiles(file)
    await page.getByRole('combobox', { name: 'Contract in this ABI' }).click()
    await page.getByRole('option', { name: 'Basket.sol:Basket' }).click()
    await page.getByRole('button', { name: /^setWeights/ }).click()
  })

  await test.step('the exact call follows the field', async () => {
    const field = page.getByRole('textbox', { name: 'weights', exact: true })
    await field.fill('[5000, 3000, 2ooo]')
    await expect(field).toHaveAccessibleDescription(/weights\[2\]/)
    await field.fill(WEIGHTS)
    await expect(weightsIn(page.locator('body'))).toHaveText([WEIGHTS, WEIGHTS])
  })

  await test.step('the sheet shows it again before signing', async () => {
    await page.getByRole('button', { name: 'Deploy', exact: true }).click()
    await sheet.getByPlaceholder('0x…').fill(basket.address)
    await expect(weightsIn(sheet)).toHaveText([WEIGHTS, WEIGHTS])
    await sheet.getByRole('button', { name: 'Use a throwaway key' }).click()
    await sheet.getByRole('button', { name: 'Sign and deploy' }).click()
    await sheet.getByRole('link', { name: 'Open the deployment' }).click()
    await page.waitForURL(/\/deployments\/0x/)
  })

  await page.locator('main').getByRole('button', { name: 'Run now' }).first().click()
  await expect.poll(basket.readWeights).toEqual([5000n, 3000n, 2000n])
})

/** A workflow of release 0.5.0, whose Contract write reads the weights as milliseconds. */
const misreading = {
  format: 'phat.graph/1',
  name: 'Weights',
  nodes: [
    { id: 'start', brick: 'manual', version: 1, config: {}, position: { x: 0, y: 0 } },
    {
      id: 'write',
      brick: 'contract-write',
      version: 4,
      config: { signature: 'setWeights(uint256[] weights)', $inputs: { weights: WEIGHTS } },
      position: { x: 300, y: 0 },
    },
  ],
  wires: [{ from: { node: 'start', port: 'run' }, to: { node: 'write', port: 'run' } }],
  meta: {},
}

test('phat deploy refuses a changed brick until phat upgrade has confirmed it', async ({ baseURL }, info) => {
  const file = info.outputPath('weights.json')
  await writeFile(file, JSON.stringify(misreading))
  const { address } = privateKeyToAccount(generatePrivateKey())
  const options = ['--url', String(baseURL), '--dry-run', '--owner', address, '--target', `write=eip155:${foundry.id}/${address}`]
  const phat = (...args: string[]) => promisify(execFile)(process.execPath, [PHAT, ...args])
  await expect(phat('deploy', file, ...options)).rejects.toMatchObject({ code: 1, stderr: expect.stringContaining('error brick_changed') })
  expect((await phat('upgrade', file)).stdout).toContain('Contract write (write), version 4 to 5:')
  const { stdout } = await phat('deploy', file, ...options)
  expect(stdout).toContain('Call of write: setWeights')
  expect(stdout).not.toContain('[5, 3, 2]')
})

test('the editor shows no form for a changed brick, and upgrades it in one click', async ({ page }) => {
  const workflow = await callApi(page.request, 'workflows', { graph: misreading })
  await page.goto(`/w/${workflow.id}`)
  await page.locator('.react-flow__node[data-id="write"]').click({ position: { x: 60, y: 16 } })
  const notice = page.getByRole('paragraph').filter({ hasText: 'These settings were saved for version 4' })
  await notice.locator('..').getByRole('button', { name: 'Upgrade Contract write' }).click()
  await expect(notice).toBeHidden()
  await page.getByRole('button', { name: 'Deploy', exact: true }).click()
  await expect(weightsIn(page.getByRole('dialog'))).toHaveText([WEIGHTS, WEIGHTS])
})
