import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import os from 'node:os'
import path from 'node:path'
import { ed25519 } from '@noble/curves/ed25519.js'
import { blake2b } from '@noble/hashes/blake2.js'
import { bytesToHex, createTestClient, http } from 'viem'
import { privateKeyToAccount } from 'viem/accounts'
import { afterAll, beforeAll, beforeEach, expect, onTestFinished, test, vi } from 'vitest'
import { verifyEvidence } from '@/engine/analysis/dry-run/verify-evidence'
import { serveApi } from '@/engine/cli/deploying/api.fixture'
import { main } from '@/engine/cli/main'
import { actMessage, addressOf, approvalMessage, textBytes } from '@/engine/core'
import { loadBricksOf } from '@/engine/host/start/load-catalogue'
import { bundleOf, feedGraph, termsOf, untilEnded } from '@/engine/runtime/testing/installation.fixture'
import { secondGeneration } from '@/engine/runtime/testing/second-generation.fixture'
import { requireToken, root, serveTeam, Visitor } from '../team/team.fixture'

const outsider = new Visitor()
let team: Awaited<ReturnType<typeof serveTeam>>
let graph: ReturnType<typeof feedGraph>

beforeAll(async () => {
  team = await serveTeam()
  graph = feedGraph(team.source.origin)
}, 180_000)
beforeEach(requireToken)
afterAll(() => team.close())

function software(fill: number, prepare = (bytes) => bytes) {
  const seed = new Uint8Array(32).fill(fill)
  return { key: bytesToHex(ed25519.getPublicKey(seed)), sign: (text) => bytesToHex(ed25519.sign(prepare(textBytes(text)), seed)) }
}
const ledger = (fill: number) => software(fill, (bytes) => blake2b(bytes, { dkLen: 32 }))

const metaMask = privateKeyToAccount(`0x${'b2'.repeat(32)}`)
const ethereumWallet = { key: metaMask.address.toLowerCase(), sign: (message) => metaMask.signMessage({ message }) }

const termsWith = (keys: string[], operators = []) => ({
  ...termsOf(bundleOf(graph), 4),
  ...secondGeneration(operators),
  approvers: { threshold: 1, keys: keys.toSorted() },
})

async function sign({ key, sign: signText }, fields: object) {
  const { nextNonce: nonce } = await root.does('getOwner', { params: { key } })
  const text = { version: fields.terms?.chains ? 3 : 2, name: graph.name, address: addressOf(key) }
  const act = { instance: (await team.engine.instance()).id, owner: key, nonce, expiryMs: Date.now() + 600_000, text, ...fields }
  return { act, signature: await signText(actMessage(act)) }
}

async function deploy(owner, terms) {
  const founders = terms.committee.operators?.map(({ address }) => address) ?? (await team.engine.registrars())
  return root.does('deploy', { body: { graph, signed: await sign(owner, { action: 'deploy', terms, ...(terms.chains && { founders }) }) } })
}

const statusOf = async (key: string) => (await root.does('listApproverKeys', { query: { keys: key } })).approvers[0]
const approvalBy = (approver, { act }) => ({ key: approver.key, signature: approver.sign(approvalMessage(act)) })
const warningsOf = async (terms, code: string) =>
  (await root.does('quote', { body: { graph, ...terms } })).warnings.filter((warning) => warning.code === code)

test('an approver without an account confirms once, and until then a deployment only gets a warning with the link', async () => {
  const wallet = privateKeyToAccount(`0x${'a1'.repeat(32)}`)
  const terms = termsWith([wallet.address.toLowerCase()])
  const [{ url, text }, ...others] = await Promise.all(Array.from({ length: 5 }, () => statusOf(wallet.address)))
  expect(others).toMatchObject(Array(4).fill({ url, isConfirmed: false }))
  const { warnings } = await deploy(software(1), terms)
  expect(warnings.find(({ code }) => code === 'approvers_unconfirmed').remedy).toContain(url)

  const params = { id: url.split('/').at(-1) }
  expect(await outsider.visits(`/api/v1/proposals/keys/${params.id}`)).toBe('ok')
  const confirm = async (message) =>
    outsider.tries('confirmApproverKey', { params, body: { signature: await wallet.signMessage({ message }) } })
  expect(await confirm(`${text}.`)).toBe('approval_invalid')
  expect(await warningsOf(terms, 'approvers_unconfirmed')).toHaveLength(1)
  expect(await confirm(text)).toBe('ok')
  expect(await warningsOf(terms, 'approvers_unconfirmed')).toEqual([])
})

test('an earlier approval counts as a confirmation, unless it was invalid', async () => {
  const [owner, ...approvers] = [software(2), software(3), software(4)]
  const { id } = await deploy(owner, termsWith(approvers.map(({ key }) => key)))
  const signed = await sign(owner, { action: 'close', deployment: id })
  const approvals = approvers.map(({ key }) => ({ ...approvalBy(approvers[0], signed), key }))
  await root.does('closeDeployment', { params: { id }, body: { signed: { ...signed, approvals } } })
  expect(await Promise.all(approvers.map(({ key }) => statusOf(key)))).toMatchObject([{ isConfirmed: true }, { isConfirmed: false }])
})

test('a quote names a Safe’s signers and other contracts, but not an EIP-7702 account', async () => {
  const signer = '55'.repeat(20)
  const codes = {
    // It returns 1 for getThreshold(), and otherwise a list of one signer.
    [`0x${'11'.repeat(20)}`]: `0x5f3560e01c63e75235b814601f026020035f52600160205273${signer}60405260605ff3`,
    [`0x${'22'.repeat(20)}`]: '0x5f5ffd',
    [`0x${'33'.repeat(20)}`]: `0xef0100${'11'.repeat(20)}`,
  }
  const chain = createTestClient({ mode: 'anvil', transport: http(team.anvil.url) })
  for (const [address, bytecode] of Object.entries(codes)) await chain.setCode({ address, bytecode })
  expect(await warningsOf(termsWith(Object.keys(codes)), 'approver_contract')).toMatchObject([
    { message: expect.stringContaining('is a Safe'), remedy: expect.stringContaining(`1 of them: 0x${signer}`) },
    { message: expect.stringContaining('is a contract') },
  ])
})

test('a Ledger can own or approve, an Ethereum wallet can own, and the evidence names the feature', { timeout: 120_000 }, async () => {
  for (const [owner, approver] of [[ledger(5)], [software(6), ledger(7)], [ethereumWallet]]) {
    const { id } = await deploy(owner, approver ? termsWith([approver.key]) : termsOf(bundleOf(graph), 4))
    const run = await sign(owner, { action: 'run', deployment: id })
    const signed = { ...run, ...(approver && { approvals: [approvalBy(approver, run)] }) }
    const { runId } = await root.does('runDeployment', { params: { id }, body: { signed } })
    await untilEnded(team.engine, runId)
    const evidence = await team.engine.getEvidence(runId)
    const feature = owner === ethereumWallet ? 'personal-signatures' : 'ledger-signatures'
    expect(evidence).toMatchObject({ features: expect.arrayContaining([feature]), run: { end: 'settled' } })
    expect(await verifyEvidence(evidence, loadBricksOf)).toMatchObject({ ok: true })
  }
})

test('phat deploy --require-confirmed refuses until the approver has run phat approve', { timeout: 120_000 }, async () => {
  vi.stubEnv('PHAT_ACCESS_TOKEN', '')
  const api = await serveApi((_, reply) => reply())
  const folder = mkdtempSync(path.join(os.tmpdir(), 'phat-confirm-'))
  onTestFinished(() => {
    api.close()
    rmSync(folder, { recursive: true })
  })
  function save(name: string, text: string) {
    writeFileSync(path.join(folder, name), text, { mode: 0o600 })
    return path.join(folder, name)
  }
  const printed = vi.spyOn(console, 'log').mockImplementation(() => {})
  vi.spyOn(console, 'error').mockImplementation(() => {})
  async function phat(seedByte: string, ...args: string[]) {
    await main([...args, '--key-file', save('key', seedByte.repeat(32)), '--key-type', 'ed25519', '--json'])
    return JSON.parse(printed.mock.lastCall[0])
  }
  const terms = ['--committee', '4', '--confidence', '5', '--approver', addressOf(software(0x22).key), '--approvals', '1']
  const deployFile = () => phat('21', 'deploy', save('feed.json', JSON.stringify(graph)), '--url', api.url, ...terms, '--require-confirmed')
  const { fault } = await deployFile()
  expect(fault.code).toBe('approvers_unconfirmed')
  const [link] = /http\S+/.exec(fault.remedy)
  expect(await phat('21', 'approve', link)).toMatchObject({ fault: { code: 'approval_invalid' } })
  expect(await phat('22', 'approve', link)).toMatchObject({ isConfirmed: true })
  expect(await deployFile()).toMatchObject({ ok: true, action: 'deploy' })
})
